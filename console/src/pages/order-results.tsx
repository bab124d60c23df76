/** Imports payment results from a file. The server first checks the file, then records it; every row gets a receipt. */
import { UploadOutlined } from '@ant-design/icons';
import { useMutation, useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Checkbox, Flex, Table, Upload } from 'antd';
import { useState } from 'react';
import { useParams } from 'react-router';
import {
  checkPaymentResultFile,
  importPaymentResults,
  type PaymentResultReceipt,
  type PaymentResultReceipts,
  showOrderOptions,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { orderPath } from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { Page } from '../parts/page.tsx';
import { PAYMENT_STAGES, PauseNotice } from '../parts/pause-notice.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { StateTag, type Tone } from '../parts/state-tag.tsx';
import type { ReceiptStatus } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';

const TONES: Readonly<Record<ReceiptStatus, Tone>> = {
  PAID: 'good',
  FAILED: 'warn',
  ALREADY_RECORDED: 'neutral',
  REFUSED: 'bad',
};

export function OrderResultsPage() {
  const { payments } = useTexts();
  const { file: words } = payments;
  const { orderId = '' } = useParams();
  const order = useQuery(showOrderOptions({ path: { id: orderId } }));
  const path = { id: orderId };
  const [recorded, setRecorded] = useState<PaymentResultReceipts | null>(null);
  const check = useMutation({
    mutationFn: async (file: File) => ({
      file,
      answer: (await checkPaymentResultFile({ path, body: file, throwOnError: true })).data,
    }),
    onMutate: () => setRecorded(null),
  });
  // The receipts of the check are a preview. Those of the import replace them.
  const answer = recorded ?? check.data?.answer;
  const record = async (file: File) =>
    setRecorded((await importPaymentResults({ path, body: file, throwOnError: true })).data);
  return (
    <Page
      title={words.title}
      about={order.data?.orderNo}
      actions={<LinkButton to={orderPath(orderId)}>{words.back}</LinkButton>}
    >
      {order.data === undefined ? null : (
        <PauseNotice partnerOrgId={order.data.partnerOrgId} stages={PAYMENT_STAGES} />
      )}
      <Card>
        <Flex vertical gap={12} align="start">
          {words.about}
          {useHasRole('clerk') ? (
            <Upload
              accept=".xlsx,.csv"
              showUploadList={false}
              beforeUpload={(file) => {
                check.mutate(file);
                // Stops Ant Design from uploading the file itself.
                return false;
              }}
            >
              <Button icon={<UploadOutlined />} loading={check.isPending}>
                {check.isPending ? words.reading : words.choose}
              </Button>
            </Upload>
          ) : null}
          <Refusal error={check.error} />
        </Flex>
      </Card>
      {answer === undefined || check.isPending ? null : (
        <Outcome answer={answer} isRecorded={recorded !== null} record={() => record(check.data!.file)} />
      )}
    </Page>
  );
}

interface OutcomeProps {
  readonly answer: PaymentResultReceipts;
  readonly isRecorded: boolean;
  readonly record: () => Promise<unknown>;
}

/** The sums and receipts of the file. After the check, it offers to record them, which uploads the file again. */
function Outcome({ answer, isRecorded, record }: OutcomeProps) {
  const { payments } = useTexts();
  const { file: words } = payments;
  const formats = useFormats();
  const { paid, failed, refused, alreadyRecorded, ignoredHeadings } = answer;
  const sums = [formats.count(paid.bills), formats.money(paid.amount), formats.count(failed)] as const;
  const isEmpty = paid.bills + failed === 0;
  const preview = isEmpty ? words.nothing : words.check(...sums);
  const summary = isRecorded ? words.done(...sums) : preview;
  return (
    <>
      <Alert
        type={isRecorded ? 'success' : isEmpty ? 'warning' : 'info'}
        showIcon
        title={summary}
        description={
          <>
            {refused === 0 ? null : <div>{words.refused(formats.count(refused))}</div>}
            {alreadyRecorded === 0 ? null : <div>{words.known(formats.count(alreadyRecorded))}</div>}
            {ignoredHeadings.length === 0 ? null : (
              <div>{words.ignored(ignoredHeadings.slice(0, 10).join(', '))}</div>
            )}
          </>
        }
        action={
          isRecorded || isEmpty ? null : (
            <ActionButton
              role="clerk"
              label={words.record}
              title={words.recordTitle}
              about={summary}
              reason="none"
              button={{ type: 'primary' }}
              run={record}
            />
          )
        }
      />
      <Receipts receipts={answer.receipts} refused={refused} />
    </>
  );
}

function Receipts({ receipts, refused }: { receipts: readonly PaymentResultReceipt[]; refused: number }) {
  const { payments, bills } = useTexts();
  const { file: words } = payments;
  const [onlyRefused, setOnlyRefused] = useState(refused > 0);
  const shown = onlyRefused ? receipts.filter(({ status }) => status === 'REFUSED') : receipts;
  return (
    <Card size="small" title={words.receipts}>
      {refused === 0 ? null : (
        <Checkbox checked={onlyRefused} onChange={({ target }) => setOnlyRefused(target.checked)}>
          {words.onlyRefused}
        </Checkbox>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard */}
      <section className="wide" aria-label={words.receipts} tabIndex={0}>
        <Table<PaymentResultReceipt>
          size="small"
          rowKey="rowNo"
          dataSource={shown}
          pagination={{ pageSize: 50, hideOnSinglePage: true, showSizeChanger: false }}
          columns={[
            { title: words.row, dataIndex: 'rowNo' },
            {
              title: payments.select.household,
              render: (_, row) => row.householdName ?? row.partnerStationNo ?? '–',
            },
            { title: bills.month, render: (_, row) => row.billYearMonth ?? '–' },
            {
              title: payments.order.amount,
              align: 'right',
              render: (_, row) => <Amount value={row.amount} />,
            },
            {
              title: words.result,
              render: (_, { status }) => <StateTag tone={TONES[status]}>{words.statuses[status]}</StateTag>,
            },
            { title: words.why, render: (_, row) => row.message ?? '' },
          ]}
        />
      </section>
    </Card>
  );
}
