/** The facts about one roof with which a row of a file is compared (CHG-1). */
import type { Happening } from '../../household-events/household-event.ts';
import type { Difference } from '../../imports/difference.ts';
import type { Doubt } from '../../imports/doubt.ts';
import type { Question } from '../../imports/question.ts';
import type { PaymentCycle } from '../../ledger/payment-terms.ts';
import type { Version } from '../../payees/judge-entry.ts';
import type { Text } from '../../text.ts';
import type { Periods } from '../edit-periods.ts';
import type { Station } from '../station.ts';

export type NamedStation = Pick<Station, 'id' | 'stationNo' | 'householdName'>;

export interface BookedMapping {
  readonly partnerOrgId: string;
  readonly partnerStationNo: string;
  readonly projectCompanyName: string;
  readonly activeFromMonth: string;
  readonly activeToMonth: string | null;
  readonly paymentCycle: PaymentCycle | null;
  readonly partnerCycle: PaymentCycle | null;
  readonly openingBalance: string;
  readonly companies: Periods;
}

export type BookedCard = Version & { readonly lastFour: string };

export interface BookedRoof {
  readonly station: NamedStation & { readonly projectCompanyName: string | null };
  readonly owners: Periods;
  /** Oldest first. */
  readonly mappings: readonly BookedMapping[];
  /** Of all owners and in every status, oldest first. */
  readonly cards: readonly BookedCard[];
  /** The periods show only their heirs (HAP-6). */
  readonly deadOwners: readonly string[];
  /** The household event that waits for its approval. */
  readonly waiting: Happening | null;
}

/** @param finding follows the station's number */
export function doubtAbout(
  { id: stationId, stationNo, householdName }: NamedStation,
  question: Question,
  finding: Text,
  difference: Omit<Difference, 'stationId' | 'stationNo' | 'householdName'>,
): Doubt {
  return {
    question,
    finding: { en: `${stationNo}: ${finding.en}`, zh: `${stationNo}：${finding.zh}` },
    difference: { stationId, stationNo, householdName, ...difference },
  };
}
