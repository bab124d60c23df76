/**
 * Saves a station mapping. If the server refuses it, explains why in the user's language and offers the next steps.
 *
 * An overlap takes two attempts. The first `save` is refused and fills `overlaps`. The user then makes an
 * `OverlapChoice`, and the second `save` follows it.
 */

import { useState } from 'react';
import { addMonths } from '../../../src/domain/month.ts';
import { putStationMapping, type WrittenStationMapping } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { RefusedError } from '../api/refused-error.ts';
import { type Formats, useFormats } from '../formats.ts';
import type { Texts } from '../texts/all.ts';
import { useTexts } from '../texts/language.ts';

type Body = NonNullable<Parameters<typeof putStationMapping>[0]>['body'];
export type MappingChange = Omit<NonNullable<Body>, 'allowOverlap' | 'reason'>;

/** Another partner's mapping of the same platform station. */
export interface Overlap {
  readonly partnerOrgId: string;
  readonly partnerName: string;
  readonly partnerStationNo: string;
  readonly activeFromMonth: string;
  readonly sharedFromMonth: string;
  /** Null if the shared months have no end. */
  readonly sharedToMonth: string | null;
}

/** Change the months of this mapping, end the other mappings before the shared months, or allow the overlap. */
export type OverlapChoice = 'OTHER_MONTHS' | 'END_OTHER' | 'ALLOW_BOTH';

export interface SavingMapping {
  readonly overlaps: readonly Overlap[];
  readonly overlapChoice: OverlapChoice;
  readonly setOverlapChoice: (choice: OverlapChoice) => void;
  readonly reset: () => void;
  /** @throws Error with a message for the user */
  readonly save: (change: MappingChange, reason: string) => Promise<WrittenStationMapping>;
}

export function useSavingMapping(): SavingMapping {
  const { mappingForms: words } = useTexts();
  const formats = useFormats();
  const [overlaps, setOverlaps] = useState<readonly Overlap[]>([]);
  const [overlapChoice, setOverlapChoice] = useState<OverlapChoice>('OTHER_MONTHS');
  const put = async (body: MappingChange & { readonly allowOverlap?: boolean }, reason: string) =>
    (await putStationMapping({ body: { ...body, ...optionalReason(reason) }, throwOnError: true })).data;
  const save = async (change: MappingChange, reason: string) => {
    try {
      if (overlapChoice === 'END_OTHER') {
        for (const { partnerOrgId, partnerStationNo, ...other } of overlaps)
          await put(
            { partnerOrgId, partnerStationNo, activeToMonth: monthBefore(other.sharedFromMonth) },
            reason,
          );
      }
      return await put(
        { ...change, ...(overlapChoice === 'ALLOW_BOTH' ? { allowOverlap: true } : {}) },
        reason,
      );
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error;
      if (error.code === 'MAPPING_OVERLAP') setOverlaps(error.members.overlaps as readonly Overlap[]);
      throw new Error(refusalText(error, words, formats));
    }
  };
  const reset = () => {
    setOverlaps([]);
    setOverlapChoice('OTHER_MONTHS');
  };
  return { overlaps, overlapChoice, setOverlapChoice, reset, save };
}

export function monthBefore(month: string): string {
  return addMonths(month, -1);
}

/** Whether the other mapping has a month before those that both share. */
export function canEndEarlier({ activeFromMonth, sharedFromMonth }: Overlap): boolean {
  return activeFromMonth < sharedFromMonth;
}

function refusalText(
  error: RefusedError,
  { refusals, companyMissing }: Texts['mappingForms'],
  formats: Formats,
): string {
  const { members } = error;
  switch (error.code) {
    case 'MAPPING_OVERLAP': {
      const others = (members.overlaps as readonly Overlap[]).map((other) =>
        refusals.overlapWith(
          other.partnerName,
          other.partnerStationNo,
          formats.month(other.sharedFromMonth),
          other.sharedToMonth === null ? null : formats.month(other.sharedToMonth),
        ),
      );
      return refusals.MAPPING_OVERLAP(others.join(', '));
    }
    case 'MAPPING_HAS_OPEN_BILLS':
      return refusals.MAPPING_HAS_OPEN_BILLS(
        (members.months as readonly string[]).map(formats.month).join(', '),
      );
    case 'PLATFORM_STATION_TAKEN':
      return refusals.PLATFORM_STATION_TAKEN(String(members.partnerStationNo));
    case 'MAPPING_HAS_BILLS':
    case 'CHANGED_MEANWHILE':
    case 'REASON_NEEDED':
      return refusals[error.code];
    default:
      return (members.missing as readonly string[] | undefined)?.includes('projectCompanyId')
        ? companyMissing
        : error.message;
  }
}
