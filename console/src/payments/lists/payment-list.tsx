/** An order's files for the bank: its batches, or else its payment list. Makes, downloads and withdraws them. */

import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Flex, Progress, Table } from 'antd';
import { centsOf } from '../../../../src/domain/decimal-text.ts';
import type { Language } from '../../../../src/domain/text.ts';
import {
  makePaymentList,
  type PaymentList,
  type PaymentOrderDetail,
  showBatchesOptions,
  withdrawPaymentList,
} from '../../api/client.ts';
import { pauseInPoll } from '../../api/poll.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Amount } from '../../parts/amount.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { StateTag, type Tone } from '../../parts/state-tag.tsx';
import { useLanguage, useTexts } from '../../texts/language.ts';
import { useHasRole } from '../../use-has-role.ts';
import { GapQuestion, useOpenGap } from '../hold/gap-question.tsx';
import { Batches, type ShownBatch } from './batches.tsx';
import { DownloadBankFiles, DownloadList } from './download-bank-files.tsx';
import { LeftOutBills, listPreviewOptions } from './list-preview.tsx';
import { WithdrawButton } from './withdraw-button.tsx';

const FOLLOW_MS = 1_000;

const TONES: Readonly<Record<PaymentList['status'], Tone>> = {
  UNFINISHED: 'warn',
  SENT: 'good',
  WITHDRAWN: 'neutral',
};

interface Props {
  readonly order: PaymentOrderDetail;
  /** The published version. */
  readonly versionId: string;
}

export function PaymentListCards({ order, versionId }: Props) {
  const enabled = order.paymentList?.status === 'SENT' && order.paymentList.hasAccounts;
  const query = useQuery({ ...showBatchesOptions({ path: { id: order.id } }), enabled });
  const batches = (query.data?.batches ?? [])
    .filter((one) => one.paymentOrderVersionId === versionId)
    .map((one) => ({
      ...one,
      inList: query.data?.listDownloads.find(({ batchNo }) => batchNo === one.batchNo),
    }));
  const card = <ListCard order={order} versionId={versionId} batches={batches} />;
  return enabled ? <Loaded query={query}>{() => card}</Loaded> : card;
}

function ListCard({ order, versionId, batches }: Props & { readonly batches: readonly ShownBatch[] }) {
  const { paymentList: words, batches: ofBatches } = useTexts();
  const { paymentList: list } = order;
  const gap = useOpenGap();
  const hasOpenBills = order.orderStatus === 'OPEN' && order.locks.held > 0;
  if (list === null && !(hasOpenBills && order.auditStatus === 'APPROVED')) return null;
  if (list?.isBeingMade)
    return (
      <Card size="small" title={words.title}>
        <ListProgress list={list} approved={order.approvedAmount ?? list.amount} />
      </Card>
    );
  const title = list === null || batches.length > 0 ? ofBatches.title : words.title;
  if (hasOpenBills && gap !== null)
    return (
      <Card size="small" title={title}>
        <GapQuestion />
      </Card>
    );
  const live = batches.filter(({ withdrawnBy }) => withdrawnBy === null);
  // A partner's terms may change while an order is built. Then only the list has all its bills.
  const needsList =
    list?.status === 'SENT' &&
    batches.reduce((sum, one) => sum + centsOf(one.amount), 0n) < centsOf(list.amount);
  const isWaiting =
    list?.status === 'SENT' && order.downloaded === 'NOTHING' && !batches.some((one) => one.inList);
  return (
    <Card
      size="small"
      title={title}
      extra={
        list && (
          <StateTag tone={isWaiting ? 'warn' : TONES[list.status]}>
            {isWaiting ? words.notDownloaded : words.statuses[list.status]}
          </StateTag>
        )
      }
    >
      <Flex vertical gap={8}>
        {list === null ? (
          words.none
        ) : (
          <Summary order={order} list={list} hasOpenBills={hasOpenBills} hasBatches={batches.length > 0} />
        )}
        {batches.length > 0 ? <Batches order={order} batches={batches} /> : null}
        <Flex gap={8} wrap>
          {list === null || list.status === 'UNFINISHED' ? (
            <Make order={order} versionId={versionId} />
          ) : null}
          {needsList ? (
            <>
              <DownloadList
                orderId={order.id}
                label={words.download}
                type={isWaiting ? 'primary' : 'default'}
              />
              <DownloadList orderId={order.id} label={words.csv} query={{ format: 'csv' }} />
            </>
          ) : null}
          {live.length > 1 ? (
            <DownloadBankFiles orderId={order.id} disabled={live.some((one) => !one.hasTemplate)} />
          ) : null}
          {list !== null && hasOpenBills ? (
            <WithdrawButton
              label={words.withdraw}
              title={words.withdrawTitle}
              about={words.withdrawAbout}
              withdraw={(body) =>
                withdrawPaymentList({
                  path: { id: order.id },
                  body: { ...body, paymentOrderVersionId: versionId },
                })
              }
            />
          ) : null}
        </Flex>
      </Flex>
    </Card>
  );
}

/** A worker finishes a large list, because a proxy would end a request that takes so long. */
async function requestList(id: string, paymentOrderVersionId: string, language: Language) {
  const body = { paymentOrderVersionId, language, byWorker: true };
  return (await makePaymentList({ path: { id }, body, throwOnError: true })).data;
}

export async function makeWholeList(
  show: (unfinished: PaymentList) => void,
  ...request: Parameters<typeof requestList>
) {
  for (let round = 0; ; round++) {
    const list = await requestList(...request);
    if (list.status !== 'UNFINISHED') return list;
    show(list);
    await pauseInPoll(round, FOLLOW_MS);
  }
}

export function ListProgress({ list, approved }: { readonly list: PaymentList; readonly approved: string }) {
  const text = useTexts().paymentList.making(useFormats().count(list.billCount));
  const percent = Number((100n * centsOf(list.amount)) / (centsOf(approved) || 1n));
  return (
    <div>
      {text}
      <Progress aria-label={text} percent={percent} status="active" />
    </div>
  );
}

function Make({ order, versionId }: Props) {
  const { language, texts } = useLanguage();
  const { paymentList: words, listPreview } = texts;
  const formats = useFormats();
  // It is read anew each time that the dialog opens.
  const preview = useQuery({ ...listPreviewOptions(order.id), enabled: false });
  const sum = preview.isSuccess && !preview.isFetching ? preview.data : null;
  return (
    <ActionButton
      role="clerk"
      orRole="cashier"
      label={order.paymentList === null ? words.make : words.finish}
      title={words.makeTitle}
      width={720}
      onOpen={() => void preview.refetch()}
      ready={!preview.isFetching}
      about={
        <Flex vertical gap={12}>
          <LeftOutBills orderId={order.id} query={preview} advice={listPreview.afterApproval} />
          {sum?.leftOut.length === 0 && words.makeSum(formats.count(sum.bills), formats.money(sum.amount))}
          {words.makeAbout}
        </Flex>
      }
      reason="none"
      button={{ type: 'primary' }}
      run={() => requestList(order.id, versionId, language)}
    />
  );
}

interface SummaryProps {
  readonly order: PaymentOrderDetail;
  readonly list: PaymentList;
  readonly hasOpenBills: boolean;
  readonly hasBatches: boolean;
}

function Summary({ order, list, hasOpenBills, hasBatches }: SummaryProps) {
  const { paymentList: words, paying, batches } = useTexts();
  const seesNumbers = useHasRole('clerk', 'cashier');
  const formats = useFormats();
  const isSent = list.status === 'SENT';
  // The order's page has a notice of its own for the bills that their accounts have kept off the list.
  const forAccounts = order.accountNotices
    .filter(({ accountNotice }) => accountNotice !== 'CHANGED_IN_REVISION')
    .reduce((sum, { bills }) => sum + bills, 0);
  const leftOut = (order.approvedBillCount ?? 0) - list.billCount - forAccounts;
  const hasResults = order.locks.held < list.billCount;
  return (
    <>
      <div>
        {(hasBatches ? batches : words).summary(
          formats.count(list.billCount),
          formats.money(list.amount),
          list.madeBy,
          formats.time(list.createTime),
        )}
      </div>
      {order.sentToBank && hasOpenBills ? <div className="soft">{words.atBank}</div> : null}
      {isSent && list.hasAccounts && !hasBatches ? (
        <div className="soft">{seesNumbers ? paying.wholeNumbers : paying.maskedNumbers}</div>
      ) : null}
      {isSent && leftOut > 0 ? (
        <Alert type="warning" showIcon title={words.leftOut(formats.count(leftOut))} />
      ) : null}
      {isSent && hasResults ? (
        <Alert type="info" showIcon title={(hasBatches ? batches : words).hasResults} />
      ) : null}
      {list.withdrawals.map(({ statedBy, createTime, reason }) => (
        <div key={statedBy}>{words.stated(statedBy, formats.time(createTime), reason)}</div>
      ))}
      {list.status === 'WITHDRAWN' && hasOpenBills ? (
        <Alert type="warning" showIcon title={words.withdrawn} />
      ) : null}
      {isSent && !hasBatches && list.companies.length > 1 ? <Companies order={order} list={list} /> : null}
    </>
  );
}

function Companies({ order, list }: Pick<SummaryProps, 'order' | 'list'>) {
  const { paymentList: words } = useTexts();
  const formats = useFormats();
  return (
    <Table
      size="small"
      rowKey="projectCompanyId"
      dataSource={list.companies}
      pagination={{ pageSize: 10, hideOnSinglePage: true, showSizeChanger: false }}
      columns={[
        { title: words.company, dataIndex: 'projectCompanyName' },
        { title: words.lines, align: 'right', render: (_, { billCount }) => formats.count(billCount) },
        { title: words.amount, align: 'right', render: (_, { amount }) => <Amount value={amount} /> },
        {
          title: words.title,
          render: (_, { projectCompanyId, projectCompanyName }) => (
            <DownloadList
              orderId={order.id}
              query={{ projectCompanyId }}
              label={words.downloadPart}
              aria-label={words.downloadOf(projectCompanyName)}
              size="small"
            />
          ),
        },
      ]}
    />
  );
}
