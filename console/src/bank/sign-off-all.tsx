/** Signs off all months of paying accounts that have no open items, and names the others (REC-11). */
import { useQuery } from '@tanstack/react-query';
import { Flex } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { daysOf } from '../../../src/domain/month.ts';
import { listBankMonths, showReconciliation, signOffMonth } from '../api/client.ts';
import { pollIf } from '../api/poll.ts';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { reconciliationPath } from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';
import { RecurringLines } from './recurring-lines.tsx';

/** Lines are matched in the background. */
const REFRESH_MS = 1_500;

/** Oldest first. `summary` is null without a statement. */
async function readDue() {
  const due = [];
  const { items } = (await listBankMonths({ query: { limit: 1_000 }, throwOnError: true })).data;
  for (const one of items.filter(({ isDue, isAwaited }) => isDue || isAwaited)) {
    const query = { accountId: one.accountId, month: one.month, limit: 1 };
    const sheet =
      one.state === 'NO_STATEMENT' ? null : await showReconciliation({ query, throwOnError: true });
    due.push({ ...one, summary: sheet?.data.summary ?? null });
  }
  return due.sort((one, other) => one.month.localeCompare(other.month));
}
type Due = Awaited<ReturnType<typeof readDue>>[number];

export function SignOffAll({ type }: { type: 'primary' | 'default' }) {
  const { reconciliation: words } = useTexts();
  const [enabled, setEnabled] = useState(false);
  const query = useQuery({
    queryKey: ['due sign-offs'],
    queryFn: readDue,
    enabled,
    refetchIntervalInBackground: true,
    refetchInterval: (polled) =>
      pollIf(
        polled,
        polled.state.data?.some((one) => one.summary?.isCurrent === false),
        REFRESH_MS,
      ),
  });
  const { ready = [], left = [] } = Object.groupBy(query.data ?? [], ({ summary }) =>
    summary?.isCurrent && summary.openItems + summary.otherSigners.length === 0 ? 'ready' : 'left',
  );
  // Each month is signed off with the figures that are shown. One refusal does not stop the others.
  async function signAll() {
    const errors: unknown[] = [];
    for (const { accountId, month, summary } of ready)
      await signOffMonth({ body: { accountId, month, version: summary!.version }, throwOnError: true }).catch(
        (error) => errors.push(error),
      );
    if (errors.length > 0) await query.refetch().then(() => Promise.reject(errors[0]));
    setEnabled(false);
  }
  return (
    <ActionButton
      role="clerk"
      label={words.signOffAll}
      confirmLabel={words.signOffSome(ready.length)}
      successText={words.signedAll}
      width={720}
      reason="none"
      button={{ type }}
      ready={ready.length > 0 && !query.isFetching}
      onOpen={() => (enabled ? query.refetch() : setEnabled(true))}
      run={signAll}
      about={
        <Loaded query={query}>
          {() => (
            <Flex vertical gap={10} align="start">
              {ready.length + left.length === 0 ? words.nothingToSign : null}
              {left.length > 0 ? <RecurringLines /> : null}
              <Months title={`${words.withoutOpenItems} ${words.signOffAbout}`} months={ready} />
              <Months title={words.leftOut} months={left} />
              {left.some(({ summary }) => summary?.openItems !== 0) ? <ImportButton /> : null}
            </Flex>
          )}
        </Loaded>
      }
    />
  );
}

function Months({ title, months }: { title: string; months: readonly Due[] }) {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  const noteOf = ({ summary: one, month }: Due) => {
    if (one === null) return words.noStatement;
    if (!one.isCurrent) return words.matching(formats.count(one.newLines));
    const [gap] = one.gaps;
    if (gap) return `${words.gap(gap.firstDay, gap.lastDay, formats.money(gap.amount))} ${words.gapAdvice}`;
    if (one.openItems > 0) return words.differs(formats.count(one.openItems));
    if (one.otherSigners.length > 0) return <strong>{words.yourPart(one)}</strong>;
    const recorded = words.recorded(words.you, formats.count(one.ownResults), formats.count(one.results));
    const early = one.upToDay! < daysOf(month).lastDay ? words.notEnded : '';
    return `${words.agrees(one.upToDay!)} ${words.balance(formats.money(one.figures.closing))} ${recorded} ${words.yourPart(one)} ${early}`;
  };
  return months.length === 0 ? null : (
    <>
      <strong>{title}</strong>
      {months.map((one) => (
        <div key={reconciliationPath(one)}>
          <Link to={reconciliationPath(one)}>
            {formats.month(one.month)} · {one.holder} · {one.bankName} {one.accountNo}
          </Link>
          <div className="soft">{noteOf(one)}</div>
        </div>
      ))}
    </>
  );
}
