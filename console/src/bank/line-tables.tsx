/** The tables of the bank's lines, and of the journal's. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { Link } from 'react-router';
import { REPORTED_ISSUES } from '../../../src/domain/bank/candidate.ts';
import type { ListBankLinesData, ListJournalData } from '../api/client.ts';
import {
  type BankLine,
  decideBankLines,
  type JournalLine,
  listBankLinesInfiniteOptions,
  listJournalInfiniteOptions,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import {
  bankResultsPath,
  orderPath,
  reconciliationPath,
  roofPath,
  transferTrailPath,
  unmatchedResultsPath,
} from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Amount } from '../parts/amount.tsx';
import type { RowSelection } from '../parts/record-rows.tsx';
import { amountColumn, type ListQuery, RecordTable } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { AddRule } from './files-and-rules.tsx';

interface LinesProps<Query, Item> {
  readonly filters: Query;
  readonly onChoose?: (chosen: Item[]) => void;
}

/** A tick counts only while its line is in the list, so a reload need not close the dialog about the ticked lines. */
function useChoice<Item extends BankLine | JournalLine>(
  { data }: ListQuery<Item>,
  onChoose: LinesProps<never, Item>['onChoose'],
): RowSelection<Item> | undefined {
  const { reconciliation: words } = useTexts();
  const [ids, setIds] = useState<string[]>([]);
  useEffect(() => {
    onChoose?.(data?.pages.flatMap(({ items }) => items.filter(({ id }) => ids.includes(id))) ?? []);
  }, [data, ids, onChoose]);
  return (
    onChoose && {
      selectedRowKeys: ids,
      onChange: (chosen) => setIds(chosen.map(String)),
      getCheckboxProps: ({ day, amount }) => ({
        name: 'chosen',
        'aria-label': words.choose(`${day} ${amount}`),
      }),
    }
  );
}

function twoLines(upper: ReactNode, lower: ReactNode): ReactNode {
  return (
    <div>
      {upper}
      <div className="soft">{lower}</div>
    </div>
  );
}

function OrderOf({ one: { paymentOrderId, orderNo, batchNo } }: { one: BankLine | JournalLine }) {
  const { batches } = useTexts();
  return (
    paymentOrderId &&
    twoLines(<Link to={orderPath(paymentOrderId)}>{orderNo}</Link>, batchNo && batches.batchNo(batchNo))
  );
}

function MatchOf({ one: { accountId, day, matchId } }: { one: BankLine | JournalLine }) {
  const { reconciliation: words } = useTexts();
  return (
    matchId && (
      <Link to={reconciliationPath({ accountId: accountId!, month: day.slice(0, 7) }, { matchId })}>
        {words.lineStates.MATCHED}
      </Link>
    )
  );
}

export function BankLinesTable({ filters, onChoose }: LinesProps<ListBankLinesData['query'], BankLine>) {
  const { reconciliation: words } = useTexts();
  const query = useInfiniteQuery({ ...listBankLinesInfiniteOptions({ query: filters }), ...PAGED });
  const stateOf = (one: BankLine) => {
    if (one.state === 'MATCHED') return <MatchOf one={one} />;
    return one.issue === null ? (
      words.lineStates.OTHER
    ) : (
      <StateTag tone={REPORTED_ISSUES.includes(one.issue) ? 'bad' : 'warn'}>
        {words.issues[one.issue]}
      </StateTag>
    );
  };
  return (
    <RecordTable<BankLine>
      query={query}
      label={words.atBank}
      emptyText={words.noLines}
      rowKey="id"
      rowSelection={useChoice(query, onChoose)}
      columns={[
        { title: words.day, dataIndex: 'day', className: 'figure' },
        amountColumn(words.amount, (one) => one.amount),
        { title: words.counterparty, render: (_, one) => twoLines(one.counterparty, one.counterAccountNo) },
        { title: words.remark, render: (_, one) => twoLines(one.remark, one.serialNo) },
        {
          title: words.state,
          render: (_, one) =>
            twoLines(
              stateOf(one),
              one.ruleId ? words.byRule : one.decidedBy && `${one.decidedBy} · ${one.reason}`,
            ),
        },
        {
          title: words.order,
          // Only an open line names an order.
          hidden: !query.data?.pages.some(({ items }) => items.some((one) => one.paymentOrderId !== null)),
          render: (_, one) => <OrderOf one={one} />,
        },
        { title: '', align: 'right', render: (_, one) => <NextStep one={one} /> },
      ]}
    />
  );
}

function NextStep({ one }: { one: BankLine }) {
  const { id, accountId, state, issue, paymentOrderId } = one;
  const { reconciliation: words } = useTexts();
  if (REPORTED_ISSUES.includes(issue))
    return <Link to={unmatchedResultsPath(paymentOrderId)}>{words.toBankResults}</Link>;
  if (state === 'OPEN' && issue !== 'UNDONE')
    return issue === 'UNKNOWN' ? <AddRule accountId={accountId} line={one} /> : null;
  const [label, about] = state === 'OPEN' ? [words.again, words.againAbout] : [words.undo, words.undoAbout];
  return (
    <ActionButton
      role="clerk"
      label={label}
      about={about}
      reason="required"
      button={{ size: 'small' }}
      run={(reason) =>
        decideBankLines({ body: { accountId, decision: 'UNDO', lineIds: [id], reason }, throwOnError: true })
      }
    />
  );
}

export function JournalTable({ filters, onChoose }: LinesProps<ListJournalData['query'], JournalLine>) {
  const { reconciliation: words } = useTexts();
  const query = useInfiniteQuery({ ...listJournalInfiniteOptions({ query: filters }), ...PAGED });
  return (
    <RecordTable<JournalLine>
      query={query}
      label={words.journal}
      emptyText={words.noLines}
      rowKey="id"
      rowSelection={useChoice(query, onChoose)}
      columns={[
        { title: words.day, dataIndex: 'day', className: 'figure' },
        {
          title: words.amount,
          align: 'right',
          render: (_, one) => twoLines(<Amount value={one.amount} />, words.kinds[one.kind]),
        },
        {
          title: words.holder,
          render: (_, one) =>
            twoLines(
              one.holder,
              <Link to={roofPath(one.platformStationId)}>
                {one.platformStationNo ?? one.platformStationId}
              </Link>,
            ),
        },
        { title: words.months, render: (_, { months }) => months.join(' ') },
        { title: words.company, render: (_, one) => twoLines(one.projectCompanyName, one.accountNo) },
        { title: words.order, render: (_, one) => <OrderOf one={one} /> },
        {
          title: words.reference,
          render: (_, one) =>
            twoLines(
              one.reference && <Link to={transferTrailPath(one.reference)}>{one.reference}</Link>,
              one.serialNo,
            ),
        },
        {
          title: words.state,
          render: (_, one) =>
            one.isOpen ? (
              twoLines(
                words.notInStatement,
                onChoose && one.paymentOrderId && (
                  <Link to={bankResultsPath({ paymentOrderId: one.paymentOrderId, status: 'BOOKED' })}>
                    {words.itsResults}
                  </Link>
                ),
              )
            ) : (
              <MatchOf one={one} />
            ),
        },
      ]}
    />
  );
}
