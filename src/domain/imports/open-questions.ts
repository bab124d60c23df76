/** Which rows of an open upload stop the payments of a stored roof (IMP-65). */
import { REGISTER_FIELDS } from '../register/fields.ts';
import type { ImportKindName, ShownChanges } from './import.ts';

/** The files whose rows describe roofs. In any other file, an unanswered row brings no bill or payment. */
export const LEDGER_KINDS: readonly ImportKindName[] = ['stations', 'mappings', 'rent-plans', 'payees'];

/** The only question of another file that stops a roof: a waiting row of bills may correct an unpaid bill (IMP-70). */
export const STORED_BILL_CODE = 'STORED_BILL';
export const STOPPING_KINDS: readonly ImportKindName[] = [...LEDGER_KINDS, 'bills'];

/** A change of any other field may concern the owner, the card, the company or the rent. */
const HARMLESS_FIELDS: readonly string[] = [...REGISTER_FIELDS, 'platformStationName', 'partnerStationId'];

export const changesPayment = (changes: ShownChanges | null): boolean =>
  Object.keys(changes ?? {}).some((field) => !HARMLESS_FIELDS.includes(field));

/** In place of a question's code, for a row that is refused, and for one that would change a payment. */
export const [ROW_REFUSED, ROW_CHANGES] = ['ROW_REFUSED', 'ROW_CHANGES'];
export const isOfVerdict = ({ question }: { readonly question: string }): boolean =>
  question === ROW_REFUSED || question === ROW_CHANGES;

/** The answer that a text affects the payment, and that its row is imported nevertheless. */
export const STOP = 'stop';
/** Both say that a roof's remark affects the payment, so both set the payment stop (IMP-67). */
export const STOPPING_ANSWERS: readonly string[] = [STOP, 'skip'];
