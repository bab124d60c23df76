/** Warns that a verdict or a decision may lower an owner's rent, or settle the same money twice (OWE-16, OWE-18). */
import type { UseQueryOptions, UseQueryResult } from '@tanstack/react-query';
import { Alert, Flex } from 'antd';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { inSteps } from '../../../src/domain/in-steps.ts';
import {
  type LargeExcess,
  type OwnerWarning,
  showVerificationWarnings,
  type VerificationWarnings,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { LateHint } from '../parts/late-hint.tsx';
import { LoadingFailed } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';

/** The API's limit for one request. */
const BILLS_AT_ONCE = 100;

type WarningsQuery = UseQueryResult<VerificationWarnings, unknown>;

interface WarningsProps {
  readonly warnings: readonly OwnerWarning[];
  /** Names the household, if the warnings of several stand together. */
  readonly subject?: ReactNode;
}

export function OwnerWarnings({ warnings, subject }: WarningsProps): ReactNode {
  return warnings.map(({ code, message, advice }) => (
    <Alert
      key={code}
      type="warning"
      showIcon
      title={
        <>
          {subject ? <div>{subject}</div> : null}
          <strong>{message}</strong>
          <div>{advice}</div>
        </>
      }
    />
  ));
}

/** The warnings that a dialog shows, as a request accepts them. */
export function codesOfWarnings(
  shown: readonly Pick<WarningsProps, 'warnings'>[] = [],
): OwnerWarning['code'][] {
  return [...new Set(shown.flatMap(({ warnings }) => warnings.map(({ code }) => code)))];
}

/** Reads nothing until it is prefetched, because each row of a list has its own dialog. */
export function verdictWarningsOf(
  judged: readonly { readonly id: string }[],
): UseQueryOptions<VerificationWarnings> {
  const billIds = judged.map(({ id }) => id);
  const queryFn = async () => {
    const bills: VerificationWarnings['bills'] = [];
    const excesses: LargeExcess[] = [];
    for (const some of inSteps(billIds, BILLS_AT_ONCE)) {
      const query = { partnerBillIds: some.join() };
      const { data } = await showVerificationWarnings({ query, throwOnError: true });
      bills.push(...data.bills);
      excesses.push(...data.largeExcesses.bills);
    }
    return { bills, hasMore: false, largeExcesses: { count: excesses.length, bills: excesses } };
  };
  return { queryKey: ['verdict warnings', billIds], queryFn, enabled: false, staleTime: 0 };
}

export function BillWarnings({
  query,
  isOfOne = false,
}: {
  query: WarningsQuery;
  isOfOne?: boolean;
}): ReactNode {
  const { verifying: words } = useTexts();
  const formats = useFormats();
  if (query.isFetching) return <LateHint>{words.readingAccounts}</LateHint>;
  if (query.isError) return <LoadingFailed error={query.error} retry={() => query.refetch()} />;
  const { bills = [], hasMore = false } = query.data ?? {};
  if (bills.length === 0) return null;
  if (isOfOne) return <OwnerWarnings warnings={bills[0]!.warnings} />;
  return (
    <Flex vertical gap={8}>
      <strong>{(hasMore ? words.firstWarned : words.warned)(formats.count(bills.length))}</strong>
      <Flex vertical gap={8} style={{ maxHeight: '40vh', overflow: 'auto' }}>
        {bills.map(({ partnerBillId, platformStationId, billYearMonth, warnings, ...names }) => (
          <OwnerWarnings
            key={partnerBillId}
            warnings={warnings}
            subject={
              <Link to={`/bills?${new URLSearchParams({ platformStationId, billYearMonth })}`}>
                {[names.householdName, names.partnerStationNo, formats.month(billYearMonth)]
                  .filter(Boolean)
                  .join(' · ')}
              </Link>
            }
          />
        ))}
      </Flex>
    </Flex>
  );
}
