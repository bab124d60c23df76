/** The batches of an order's payment list, each with its file for the bank (TRF-2 to TRF-6). */

import { Alert, Flex, Table } from 'antd';
import { maskedAccount } from '../../../../src/domain/masked.ts';
import { isSamePerson } from '../../../../src/domain/users/user-name.ts';
import {
  type PaymentBatch,
  type PaymentBatches,
  type PaymentOrderDetail,
  releaseBatch,
  rewriteBatch,
  withdrawBatch,
} from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Amount } from '../../parts/amount.tsx';
import { useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';
import { BankTemplateButton } from './bank-template.tsx';
import { DownloadBankFiles } from './download-bank-files.tsx';
import { WithdrawButton } from './withdraw-button.tsx';

export type ShownBatch = PaymentBatch & {
  /** The download of a payment list that has the batch's payments. */
  readonly inList: PaymentBatches['listDownloads'][number] | undefined;
};

const NOT_PAID = { withdraw: withdrawBatch, release: releaseBatch };

export function Batches({ order, batches }: { order: PaymentOrderDetail; batches: readonly ShownBatch[] }) {
  const { batches: words, paymentList, filters } = useTexts();
  const formats = useFormats();
  return (
    <>
      <span className="soft">{words.about}</span>
      <Table<ShownBatch>
        size="small"
        rowKey="batchNo"
        dataSource={batches}
        scroll={{ x: 760 }}
        pagination={{ pageSize: 10, hideOnSinglePage: true, showSizeChanger: false }}
        columns={[
          { title: words.batch, render: (_, one) => words.batchNo(one.batchNo, one.payeeBanks) },
          {
            title: words.account,
            render: (_, { projectCompanyName, payingAccount }) => (
              <>
                {projectCompanyName}
                <div className="soft">
                  {payingAccount.bankName} {maskedAccount(payingAccount.lastFour)}
                </div>
              </>
            ),
          },
          { title: words.transfers, align: 'right', render: (_, one) => formats.count(one.transferCount) },
          {
            title: paymentList.amount,
            align: 'right',
            render: (_, { amount }) => <Amount value={amount} />,
          },
          { title: filters.state, render: (_, batch) => <State batch={batch} /> },
          { title: words.title, render: (_, batch) => <Actions order={order} batch={batch} /> },
        ]}
      />
    </>
  );
}

function State({ batch }: { batch: ShownBatch }) {
  const { batches: words } = useTexts();
  const formats = useFormats();
  const { downloadedBy, downloadTime, downloads, withdrawnBy, withdrawalReason, hasTemplate, inList } = batch;
  return (
    <div className="marks">
      {downloadTime === null
        ? inList === undefined && words[hasTemplate ? 'notDownloaded' : 'noTemplate']
        : words.downloaded(downloadedBy!, formats.time(downloadTime), downloads)}
      {inList && <div>{words.inList(inList.downloadedBy, formats.time(inList.downloadTime))}</div>}
      {batch.inFenBy === null ? null : <Alert type="warning" showIcon title={words.inFen(batch.inFenBy)} />}
      {withdrawnBy === null ? null : (
        <div>
          <strong>{words.withdrawn(withdrawnBy, withdrawalReason!)}</strong>
        </div>
      )}
    </div>
  );
}

function Actions({ order, batch }: { order: PaymentOrderDetail; batch: ShownBatch }) {
  const { batches: words } = useTexts();
  const me = useMe();
  const { batchNo, withdrawnBy, releasedBy, hasTemplate } = batch;
  const hasOpenBills = order.locks.held > 0;
  const path = { id: order.id, batchNo: String(batchNo) };
  const propsOf = (change: 'rewrite' | keyof typeof NOT_PAID) => ({
    ...words[change],
    title: `${words.batchNo(batchNo)} · ${words[change].label}`,
    button: { size: 'small' } as const,
  });
  const buttonOf = (change: keyof typeof NOT_PAID) => (
    <WithdrawButton {...propsOf(change)} withdraw={(body) => NOT_PAID[change]({ path, body })} />
  );
  if (releasedBy !== null) return words.released(releasedBy);
  if (withdrawnBy !== null)
    return isSamePerson(withdrawnBy, me?.name ?? '') ? words.needsOther : buttonOf('release');
  return (
    <Flex gap={8} wrap>
      <DownloadBankFiles
        orderId={order.id}
        batchNo={batchNo}
        size="small"
        type={batch.downloads === 0 && batch.inList === undefined ? 'primary' : 'default'}
        disabled={!hasTemplate}
      />
      <BankTemplateButton account={batch.payingAccount} isNext={!hasTemplate} />
      {hasOpenBills && batch.hasNewerTemplate ? (
        <ActionButton
          {...propsOf('rewrite')}
          role="clerk"
          reason="required"
          danger
          run={(reason) => rewriteBatch({ path, body: { reason } })}
        />
      ) : null}
      {hasOpenBills ? buttonOf('withdraw') : null}
    </Flex>
  );
}
