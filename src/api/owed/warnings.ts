/** Warnings that a verdict or a decision may lower an owner's rent, or settle the same money twice (OWE-16, OWE-18). */

import { z } from 'zod';
import type { SideChoice } from '../../actions/bulk/side-of-item.ts';
import { noSuchAction } from '../../actions/bulk/start-action.ts';
import { listWarnedBills, WARNED_BILLS_MAX } from '../../actions/ledger/verdict-warnings.ts';
import type { Side } from '../../domain/ledger/difference.ts';
import { WARNING_CODES, type Warning } from '../../domain/owed/warning-words.ts';
import type { Language } from '../../domain/text.ts';
import { findBulkAction } from '../../store/bulk/bulk-actions.ts';
import { listDoubtfulBills } from '../../store/bulk/doubtful-bills.ts';
import type { Db } from '../../store/db.ts';
import { confirms } from '../confirmations.ts';
import { id, month, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { show } from '../route.ts';
import { largeExcesses, readLargeExcesses } from './large-excesses.ts';

const BILLS_MAX = 100;

export const ownerWarnings = z.array(
  namedSchema(
    'OwnerWarning',
    z.strictObject({
      code: z.enum(WARNING_CODES),
      message: text,
      advice: text.meta({ description: 'The recommended action.' }),
    }),
  ),
);

export const acceptedOwnerWarnings = confirms(
  ['WARNINGS_NOT_ACCEPTED'],
  z.array(z.enum(WARNING_CODES)).max(WARNING_CODES.length).optional(),
  'The codes of the warnings that you have checked.',
);

export function warningsIn(language: Language, warnings: readonly Warning[]): z.infer<typeof ownerWarnings> {
  return warnings.map(({ code, message, advice }) => ({
    code,
    message: message[language],
    advice: advice[language],
  }));
}

const warnedBill = z.strictObject({
  partnerBillId: id,
  platformStationId: id,
  partnerStationNo: text,
  householdName: text.nullable(),
  billYearMonth: month,
  warnings: ownerWarnings,
});

const answer = namedSchema(
  'VerificationWarnings',
  z.strictObject({
    bills: z
      .array(warnedBill)
      .meta({ description: `Only bills with a warning, at most ${WARNED_BILLS_MAX}.` }),
    hasMore: z.boolean(),
    largeExcesses,
  }),
);

const ofBills = show('GET /verification-warnings', {
  id: 'showVerificationWarnings',
  summary: 'Show warnings from the owners’ accounts against verifying these bills as they are',
  duties: ['platform'],
  filters: { partnerBillIds: filter.ids('The bills.', BILLS_MAX) },
  answer,
  read: ({ store }, { language }, { partnerBillIds }) =>
    readWarnings(store, partnerBillIds ?? [], 'PARTNER', language),
});

const ofPreview = show('GET /bulk-actions/{id}/warnings', {
  id: 'showBulkActionWarnings',
  summary: 'Show the warnings of the bills that a bulk verification has not verified yet',
  duties: ['platform'],
  takesLong: true,
  ids: { id: noSuchAction },
  answer,
  async read({ store }, { path, language }) {
    const action = await findBulkAction(store, path.id);
    if (action === null) throw noSuchAction(path.id);
    const { side } = action.chosenBy as SideChoice;
    return readWarnings(store, await listDoubtfulBills(store, path.id), side, language);
  },
});

export const WARNING_ROUTES = [ofBills, ofPreview] as const;

async function readWarnings(
  db: Db,
  billIds: readonly string[],
  side: Side | undefined,
  language: Language,
): Promise<z.infer<typeof answer>> {
  const bills = await listWarnedBills(db, billIds, WARNED_BILLS_MAX + 1);
  return {
    bills: bills
      .slice(0, WARNED_BILLS_MAX)
      .map((one) => ({ ...one, warnings: warningsIn(language, one.warnings) })),
    hasMore: bills.length > WARNED_BILLS_MAX,
    largeExcesses: await readLargeExcesses(db, billIds, side),
  };
}
