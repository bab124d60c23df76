/**
 * The four figures of Today, and the owed rent by its reason. "To pay now" is the amount of the order step (INB-7).
 * The others come from the same requests as the pages behind them, so they cannot differ from these (CON-9).
 */
import { useQuery } from '@tanstack/react-query';
import { Card, Skeleton } from 'antd';
import { useEffect } from 'react';
import { Link } from 'react-router';
import { listPath } from '../../../src/domain/overview/today.ts';
import { REASONS_OF_RENT } from '../../../src/domain/owed/owed-words.ts';
import { showJournalTotalsOptions, showOwnerBalanceSumsOptions, type Today } from '../api/client.ts';
import { pollIf } from '../api/poll.ts';
import { useFormats } from '../formats.ts';
import { withQuery } from '../links.ts';
import { FillingNotice, type OwnerFilters } from '../owed/balances/figures.tsx';
import { Amount } from '../parts/amount.tsx';
import { Loaded, LoadingFailed } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';
import { isRecalculating, versionOf } from './use-today.ts';

const REFRESH_MS = 60_000;
const WHILE_BEHIND_REFRESH_MS = 3_000;

export const ownersPath = (filters: OwnerFilters) => withQuery('/owner-balances', filters);

export function useOwedSums() {
  return useQuery({
    ...showOwnerBalanceSumsOptions({ query: { withMonths: 'true' } }),
    refetchOnMount: 'always',
    refetchInterval: (polled) =>
      pollIf(polled, polled.state.data?.isBehind, WHILE_BEHIND_REFRESH_MS) || REFRESH_MS,
  });
}

export function FourFigures({ answer }: { answer: Today }) {
  const { moneyNow: words, today } = useTexts();
  const version = versionOf(answer);
  const formats = useFormats();
  const owed = useOwedSums();
  const journal = useQuery({
    ...showJournalTotalsOptions({ query: {} }),
    refetchOnMount: 'always',
    refetchInterval: (polled) =>
      pollIf(polled, polled.state.data?.isComplete === false, WHILE_BEHIND_REFRESH_MS) || REFRESH_MS,
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new version asks again
  useEffect(() => {
    for (const { refetch } of [owed, journal]) void refetch({ cancelRefetch: false });
  }, [version]);
  const failed = [owed, journal].find(({ data, isError }) => isError && data === undefined);
  if (failed) return <LoadingFailed error={failed.error} retry={() => failed.refetch()} />;
  const sums = owed.data;
  const figures = [
    { ...words.due, amount: sums?.dueNow, to: ownersPath({ due: 'NOW' }), isBehind: sums?.isBehind },
    {
      ...words.toPay,
      amount: answer.toPay.amount,
      to: listPath(answer.toPay.link),
      isBehind: isRecalculating(answer),
    },
    {
      ...words.atBank,
      amount: sums && (sums.byReason.IN_ORDER ?? '0.00'),
      to: ownersPath({ reason: 'IN_ORDER' }),
      isBehind: sums?.isBehind,
    },
    {
      name: words.paid,
      about: journal.data && words.paidIn(formats.month(journal.data.month)),
      amount: journal.data?.byBankDay,
      to: '/bank/journal',
      isBehind: journal.data?.isComplete === false,
    },
  ];
  return (
    <>
      <FillingNotice isFilling={sums?.isFilling ?? false} />
      <ul className="four-figures" aria-label={words.title}>
        {figures.map(({ name, about, amount, to, isBehind }) => (
          <li key={name}>
            <Link to={to}>
              {name}
              {amount === undefined ? <Skeleton.Input active /> : <Amount value={amount} />}
              <span className="soft">{isBehind ? today.recalculating : about}</span>
            </Link>
          </li>
        ))}
      </ul>
    </>
  );
}

/** The widths of the bar are rounded; the list has the exact amounts. */
export function OwedByReason() {
  const { moneyNow: words, ownerBalances, today } = useTexts();
  const query = useOwedSums();
  const owed = query.data?.owed;
  return (
    <Card
      size="small"
      title={words.whereIsIt}
      extra={
        owed && (
          <Link to={ownersPath({ direction: 'WE_OWE' })} className="owed">
            {ownerBalances.owed} <Amount value={owed} />
          </Link>
        )
      }
    >
      <Loaded query={query}>
        {({ byReason }) => {
          const reasons = REASONS_OF_RENT.filter((reason) => Number(byReason[reason]) > 0);
          if (reasons.length === 0) return <span className="soft">{words.nothingOwed}</span>;
          return (
            <>
              <div className="stack" aria-hidden="true">
                {reasons.map((reason) => (
                  <span
                    key={reason}
                    className={`bill-state ${reason}`}
                    style={{ flexGrow: Number(byReason[reason]) }}
                  />
                ))}
              </div>
              <ul className="legend">
                {reasons.map((reason) => (
                  <li key={reason} className={`bill-state ${reason}`}>
                    <Link to={ownersPath({ reason })}>{ownerBalances.reasons[reason]}</Link>
                    <Amount value={byReason[reason]!} />
                  </li>
                ))}
              </ul>
              <div className="soft" style={{ marginTop: 8 }}>
                {words.byOurBooks}
              </div>
            </>
          );
        }}
      </Loaded>
      {query.data?.isBehind ? <div className="soft">{today.recalculating}</div> : null}
    </Card>
  );
}
