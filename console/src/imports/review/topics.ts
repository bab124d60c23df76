/** The order of a repeated ledger's questions: who is paid, then how much, and then the rest (IMP-48). */
import type { Import } from '../../api/client.ts';

export const TOPICS = ['owners', 'rents', 'rest'] as const;
export type Topic = (typeof TOPICS)[number];

/** The most urgent first. Any other question belongs to the rest. */
const CODES: Readonly<Record<Exclude<Topic, 'rest'>, readonly string[]>> = {
  owners: [
    'OTHER_OWNER',
    'UNEXPLAINED',
    'STILL_BILLED',
    'STRUCK_THROUGH',
    'OTHER_HOUSEHOLD',
    'OTHER_ID_NUMBER',
    'ID_NUMBER_OF_OTHER',
  ],
  rents: [
    'LEASE_ENDS',
    'OTHER_TERMS',
    'OTHER_START',
    'LEASE_RUNS_ON',
    'NEW_NUMBER',
    'SECOND_ROW',
    'IMPLAUSIBLE_RENT',
    'PAID_IN_LEDGER',
    'MONTH_IS_PARTLY_PAID',
    'PLAN_WAS_REMOVED',
    'OTHER_OPENING_BALANCE',
    'ROOF_MISSING',
  ],
};
const ORDER = [...CODES.owners, ...CODES.rents];

type Coded = { readonly code: string };

export const topicOf = ({ code }: Coded): Topic =>
  CODES.owners.includes(code) ? 'owners' : CODES.rents.includes(code) ? 'rents' : 'rest';

const rankOf = ({ code }: Coded) => (ORDER.includes(code) ? ORDER.indexOf(code) : ORDER.length);

export const byUrgency = (one: Coded, other: Coded): number => rankOf(one) - rankOf(other);

/** These are listed like differences, but new roofs raise them too. */
const OF_NEW_ROOFS = ['SECOND_ROW', 'IMPLAUSIBLE_RENT', 'ID_NUMBER_OF_OTHER'];

/** A review of a file that has stored roofs. In a first upload, how the file is read matters most. */
export const isRepeated = ({ kind, review, rows, leftOutRows, undoesImportId }: Import): boolean =>
  undoesImportId === null &&
  (review.groups.some(({ code }) => !OF_NEW_ROOFS.includes(code)) ||
    review.continuesImportId !== null ||
    ((kind === 'stations' || kind === 'rent-plans') && rows.CHANGED + rows.UNCHANGED > leftOutRows));
