/** The owners behind the sums. A clerk can tick them, to decide about many at once (BAL-2). */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Checkbox, Tag } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { besideReason } from '../../../../src/domain/owed/balances.ts';
import type { OwedReason } from '../../../../src/domain/owed/owed-words.ts';
import { listOwnerBalancesInfiniteOptions, type OwnerBalance } from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { pollIf } from '../../api/poll.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { roofPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { ChoiceField, StationsFilter } from '../../parts/filter-fields.tsx';
import { amountColumn, RecordTable, Totals } from '../../parts/record-table.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole } from '../../use-has-role.ts';
import { DecideButton } from '../decide-dialog.tsx';
import { OF_LIST, type OwnerFilters, REFRESH_MS, sumOfFilter, useSums } from './figures.tsx';

export const keyOf = ({ platformStationId, ownerId }: OwnerBalance) => `${platformStationId}.${ownerId}`;
export const numberOf = (one: OwnerBalance) =>
  one.partnerStationNo ?? one.platformStationNo ?? one.platformStationId;
export const reasonsOf = ({ byReason }: OwnerBalance) => Object.keys(byReason) as OwedReason[];

export function useOwners(filters: OwnerFilters) {
  return useInfiniteQuery({
    // The server checks the values of the address.
    ...listOwnerBalancesInfiniteOptions({ query: filters as object }),
    ...PAGED,
    refetchInterval: (polled) => pollIf(polled, polled.state.data?.pages[0]?.isBehind, REFRESH_MS),
  });
}

export function OwnerFields() {
  const { ownerBalances: words, filters: labels } = useTexts();
  const [filters, change] = useFilters(OF_LIST);
  const choice = (name: 'direction' | 'reason' | 'age' | 'due', choices: Record<string, string>) => (
    <ChoiceField
      label={words[name]}
      choices={choices}
      value={filters[name]}
      onChange={(value) => change({ [name]: value })}
    />
  );
  const tag = (name: 'unasked' | 'earnedIn' | 'platformStationId', label: string) =>
    filters[name] && (
      <Tag closable onClose={() => change({ [name]: null })}>
        {label}
      </Tag>
    );
  return (
    <div className="filters">
      {choice('direction', words.directions)}
      {choice('reason', words.reasons)}
      {choice('age', words.ages)}
      {choice('due', words.dues)}
      <Checkbox
        checked={filters.openWork === 'true'}
        onChange={({ target }) => change({ openWork: target.checked ? 'true' : null })}
      >
        {words.openWork}
      </Checkbox>
      <StationsFilter />
      {tag('unasked', words.unasked)}
      {tag('earnedIn', `${labels.month} ${filters.earnedIn}`)}
      {tag('platformStationId', words.oneStation)}
    </div>
  );
}

export function Owners({ filters }: { filters: OwnerFilters }) {
  const { ownerBalances: words, payments, filters: labels } = useTexts();
  const formats = useFormats();
  const isClerk = useHasRole('clerk');
  const [tickedKeys, setTickedKeys] = useState<readonly string[]>([]);
  const query = useOwners(filters);
  const rows = query.data?.pages.flatMap(({ items }) => items) ?? [];
  const ticked = rows.filter((one) => tickedKeys.includes(keyOf(one)));
  // Without a filter, the two amounts of a row are the same.
  const isWhole =
    OF_LIST.every((name) => filters[name] === undefined) && rows.every((one) => one.amount === one.balance);
  const total = sumOfFilter(useSums().data, filters);
  const reasons = [...new Set(ticked.flatMap(reasonsOf))];
  return (
    <RecordTable<OwnerBalance>
      query={query}
      label={words.owners}
      emptyText={words.empty}
      rowKey={keyOf}
      totals={
        query.hasNextPage && total ? (
          <Totals count={null} sums={[{ name: words.amount, amount: total }]} />
        ) : undefined
      }
      {...(isClerk && {
        actions: (
          <>
            {ticked.length > 0 && (
              <span className="soft" style={{ alignSelf: 'center' }}>
                {words.wholeAccount}
              </span>
            )}
            <DecideButton
              accounts={ticked}
              onSaved={() => setTickedKeys([])}
              reason={reasons.length === 1 ? reasons[0]! : null}
            />
          </>
        ),
        rowSelection: {
          selectedRowKeys: ticked.map(keyOf),
          onChange: (keys) => setTickedKeys(keys.map(String)),
          getTitleCheckboxProps: () => ({ 'aria-label': words.tickAll }),
          getCheckboxProps: (one) => ({
            'aria-label': words.tick(one.householdName ?? numberOf(one)),
            disabled: one.hasPendingDecision,
          }),
        },
      })}
      columns={[
        {
          title: payments.select.household,
          render: (_, one) => (
            <div>
              <Link to={roofPath(one.platformStationId)}>{one.householdName ?? numberOf(one)}</Link>{' '}
              {one.isFormerOwner && <StateTag tone="neutral">{words.formerOwner}</StateTag>}
              {one.hasPendingDecision && <StateTag tone="warn">{words.pending}</StateTag>}
              {one.householdName && <div className="soft">{numberOf(one)}</div>}
            </div>
          ),
        },
        { title: labels.partner, dataIndex: 'partnerName' },
        {
          title: words.balance,
          hidden: isWhole,
          align: 'right',
          render: (_, one) => <Amount value={one.balance} />,
        },
        amountColumn(isWhole ? words.balance : words.amount, (one) => one.amount, true),
        {
          title: words.oldestMonth,
          render: (_, one) => (
            <div>
              {formats.month(one.oldestMonth)}
              {Number(one.byReason[one.reason]) > 0 && (
                <div className="soft">{words.dueIn(formats.month(one.dueMonth))}</div>
              )}
            </div>
          ),
        },
        { title: words.reason, render: (_, one) => <Reasons owner={one} /> },
        {
          title: words.lastPayment,
          // Its amount is that of one bill, which readers would take for the transfer's (BAL-2).
          render: (_, { lastPayment }) =>
            lastPayment?.time ? (
              formats.day(lastPayment.time)
            ) : (
              <Amount value={lastPayment?.amount ?? null} />
            ),
        },
      ]}
    />
  );
}

/** The oldest month's reason comes first. */
function Reasons({ owner }: { owner: OwnerBalance }) {
  const { ownerBalances: words } = useTexts();
  const reasons = [...new Set([owner.reason, ...reasonsOf(owner)])];
  return (
    <div>
      {reasons.map((reason) => (
        <div key={reason}>
          {words.reasons[reason]}{' '}
          {(reasons.length > 1 || reason === 'ADVANCE') && (
            <Amount value={besideReason(reason, owner.byReason[reason]!)} />
          )}
        </div>
      ))}
    </div>
  );
}
