/** Amounts that lead to their owners, and the query of the sums. The monthly statement shows one of them too (BAL-5). */

import { useQuery } from '@tanstack/react-query';
import { Alert, Card } from 'antd';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { Due } from '../../../../src/domain/owed/balances.ts';
import { bridgeOf } from '../../../../src/domain/owed/bridge.ts';
import type { OwedReason } from '../../../../src/domain/owed/owed-words.ts';
import { ZERO } from '../../../../src/domain/statements/figures.ts';
import { type OwnerBalanceSums, showOwnerBalanceSumsOptions } from '../../api/client.ts';
import { pollIf } from '../../api/poll.ts';
import { type FilterValues, useFilters } from '../../filters.ts';
import { withQuery } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { useTexts } from '../../texts/language.ts';

/** These filters narrow the sums and the list. */
export const SCOPE = ['partnerOrgId', 'projectCompanyId'] as const;
/** These narrow only the list. */
export const OF_LIST = [
  'direction',
  'reason',
  'age',
  'due',
  'earnedIn',
  'unasked',
  'openWork',
  'platformStationId',
  'stationSelection',
] as const;
export type OwnerFilters = FilterValues<(typeof SCOPE | typeof OF_LIST)[number]>;

export const REFRESH_MS = 5_000;

/** The sums of the partner and company in the page's address. */
export function useSums() {
  const [{ earnedIn, ...scope }] = useFilters([...SCOPE, 'earnedIn']);
  return useQuery({
    ...showOwnerBalanceSumsOptions({ query: earnedIn ? { ...scope, withMonths: 'true' } : scope }),
    refetchInterval: (polled) => pollIf(polled, polled.state.data?.isBehind, REFRESH_MS),
  });
}

export const DUE_FIELDS = { NOW: 'dueNow', NEXT_MONTH: 'dueNextMonth', LATER: 'dueLater' } as const;

/** The figure that stands for the whole list, if the list has one filter. */
export function sumOfFilter(sums: OwnerBalanceSums | undefined, filters: OwnerFilters): string | undefined {
  if (sums === undefined || OF_LIST.filter((name) => filters[name] !== undefined).length !== 1)
    return undefined;
  const { reason, due, age, direction, earnedIn } = filters;
  if (earnedIn !== undefined) return sums.byMonth?.find(({ month }) => month === earnedIn)?.amount;
  if (reason !== undefined) return sums.byReason[reason as OwedReason];
  if (due !== undefined) return sums[DUE_FIELDS[due as Due]];
  if (direction !== undefined) return direction === 'WE_OWE' ? sums.owed : sums.ownersOwe;
  return filters.unasked === 'true' ? sums.unasked : sums.byAge.find((one) => one.age === age)?.amount;
}

/** The link keeps the scope and drops other filters, so that the listed owners add up to the amount. */
export function OwnersLink({ of, amount }: { of: OwnerFilters; amount: string }) {
  const [scope] = useFilters(SCOPE);
  return (
    <Link to={withQuery('/owner-balances', { ...scope, ...of })}>
      <Amount value={amount} />
    </Link>
  );
}

export function Line(props: { label: ReactNode; of: OwnerFilters; amount: string; className?: string }) {
  return (
    <div className={props.className}>
      <dt>{props.label}</dt>
      <dd>
        <OwnersLink of={props.of} amount={props.amount} />
      </dd>
    </div>
  );
}

export function FillingNotice({ isFilling }: { isFilling: boolean }) {
  const { ownerBalances: words } = useTexts();
  return isFilling ? <Alert type="warning" showIcon title={words.filling} /> : null;
}

export function UnaskedRent({ showsZeros }: { showsZeros: boolean }) {
  const { ownerBalances: words } = useTexts();
  const query = useSums();
  if (!showsZeros && query.data?.unasked === ZERO && !query.data.isFilling) return null;
  return (
    <Card size="small" title={words.today}>
      <Loaded query={query}>
        {({ unasked, isFilling }) => (
          <>
            <dl className="statement">
              <Line label={words.unasked} of={{ unasked: 'true' }} amount={unasked} />
            </dl>
            <div className="soft">{words.unaskedAbout}</div>
            <FillingNotice isFilling={isFilling} />
          </>
        )}
      </Loaded>
    </Card>
  );
}

const BRIDGE = ['closing', 'frozen', 'overpaid', 'beyond', 'otherRent', 'debts', 'balances'] as const;

/** From the closing balance of the current month's statement to the owners' balances (STM-10). */
export function Bridge({
  figures,
  showsZeros,
}: {
  figures: Parameters<typeof bridgeOf>[0];
  showsZeros: boolean;
}) {
  const { ownerBalances: words } = useTexts();
  return (
    <Card size="small" title={words.bridgeTitle}>
      <Loaded query={useSums()}>
        {(sums) => (
          <dl className="statement">
            {BRIDGE.filter(
              (name) =>
                showsZeros ||
                name === 'closing' ||
                name === 'balances' ||
                bridgeOf(figures, sums)[name] !== ZERO,
            ).map((name) => (
              <div key={name} className={name === 'balances' ? 'closing' : undefined}>
                <dt>{words.bridge[name]}</dt>
                <dd>
                  <Amount value={bridgeOf(figures, sums)[name]} />
                </dd>
              </div>
            ))}
          </dl>
        )}
      </Loaded>
    </Card>
  );
}
