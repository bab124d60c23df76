/** The bills of a list that wait for a verdict: a button for the matching ones, and a notice about the others (VER-1). */

import { useIsFetching, useQuery } from '@tanstack/react-query';
import { Alert, Button } from 'antd';
import { SIDES } from '../../../src/domain/ledger/difference.ts';
import {
  showVerificationTotalsOptions,
  showVerificationTotalsQueryKey,
  type VerificationTotals,
} from '../api/client.ts';
import { type BillChoice, PreviewVerificationButton } from '../bulk/bulk-buttons.tsx';
import { useFormats } from '../formats.ts';
import { LateHint } from '../parts/late-hint.tsx';
import { useTexts } from '../texts/language.ts';

/** Undefined while loading, and for a list of all months, which would take long to add up. */
export function useUndecidedBills(choice: BillChoice): VerificationTotals | undefined {
  const { billYearMonth, stationSelection, platformStationId } = choice;
  const enabled = (billYearMonth ?? stationSelection ?? platformStationId) !== undefined;
  // A bulk verification changes the numbers in the background, so they are read again at each visit.
  return useQuery({ ...showVerificationTotalsOptions({ query: choice }), enabled, staleTime: 0 }).data;
}

interface Props {
  readonly choice: BillChoice;
  readonly totals: VerificationTotals | undefined;
}

/** Nothing is shown if the list cannot contain a bill for the button. */
export function VerifyTogetherButton({ choice, totals, isMain }: Props & { readonly isMain: boolean }) {
  const { verifying: words } = useTexts();
  const formats = useFormats();
  const { verification = 'NOT_VERIFIED', comparison = 'MATCHED' } = choice;
  if (verification !== 'NOT_VERIFIED') return null;
  const props = {
    choice: { ...choice, verification, comparison },
    type: isMain ? 'primary' : 'default',
  } as const;
  // The bills that differ, and the paid ones that are asked again, are verified with a side.
  if (choice.askedAgain !== undefined || comparison === 'DIFFERING' || comparison === 'MISMATCHED')
    return (choice.askedAgain === undefined ? (['PLATFORM'] as const) : SIDES).map((side) => (
      <PreviewVerificationButton
        key={side}
        type="default"
        choice={{ ...choice, verification, side }}
        label={words.allBySide[side]}
      />
    ));
  if (comparison === 'PARTNER_ONLY')
    return <PreviewVerificationButton {...props} label={words.withoutOurs} />;
  if (totals?.matching.bills === 0) return null;
  const label =
    totals === undefined ? words.allMatching : words.matching(formats.count(totals.matching.bills));
  return <PreviewVerificationButton {...props} label={label} />;
}

export function UndecidedNotice({
  choice,
  totals,
  show,
}: Props & { readonly show: (filters: BillChoice) => void }) {
  const { verifying: words } = useTexts();
  const formats = useFormats();
  const isCounting = useIsFetching({ queryKey: showVerificationTotalsQueryKey({ query: choice }) }) > 0;
  if (totals === undefined) return isCounting ? <LateHint>{words.counting}</LateHint> : null;
  const notices = [
    { comparison: 'DIFFERING', sum: totals.differing, title: words.differing, hint: words.differingHint },
    { comparison: 'MATCHED', sum: totals.rejectedBefore, title: words.rejected, hint: words.rejectedHint },
  ] as const;
  return notices
    .filter(({ sum }) => sum.bills > 0)
    .map(({ comparison, sum, title, hint }) => (
      <Alert
        key={comparison}
        type="warning"
        showIcon
        title={title(formats.count(sum.bills))}
        description={choice.comparison === comparison ? hint : undefined}
        action={
          choice.comparison === undefined ? (
            <Button size="small" onClick={() => show({ comparison, verification: 'NOT_VERIFIED' })}>
              {words.show}
            </Button>
          ) : undefined
        }
      />
    ));
}
