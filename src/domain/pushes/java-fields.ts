/**
 * Two fields that the Java system's pushes have: `partnerOrgId`, and `rentPayMethod` on a bill (ING-14).
 *
 * Both are taken out before the other fields are checked. A valid push therefore has the same content hash as one
 * without the id and with the method on its stations.
 */
import type { Text } from '../text.ts';
import { checkFields, FieldRules } from './check-fields.ts';
import {
  type CheckedBill,
  type CheckedStation,
  checkBill,
  checkStationFields,
  type RowRules,
} from './check-row.ts';
import { STATION_FIELDS } from './pushed-fields.ts';
import { respellText } from './pushed-spellings.ts';
import { hashableValue, type RawFields, type RawValue, showRaw } from './raw-value.ts';
import { type Refusal, refusal } from './refusal.ts';

const METHOD_RULES = new FieldRules(
  { en: 'a bill', zh: '账单' },
  { rentPayMethod: STATION_FIELDS.rentPayMethod },
);

/** @returns null if the value is empty or names the key's partner */
export function whyOtherPartner(given: RawValue, keyPartnerId: string): Text | null {
  if (given === null || given === '' || respellText(given) === keyPartnerId) return null;
  const shown = showRaw(given);
  return {
    en: `The API key belongs to partnerOrgId ${keyPartnerId}. Correct the id, or use the other partner's key. Received: ${shown.en}.`,
    zh: `该 API 密钥所属的 partnerOrgId 为 ${keyPartnerId}。请更正编号，或改用对应合作方的密钥。收到的值：${shown.zh}。`,
  };
}

/** Like `checkBill`, and returns the bill's own payment method if it has a valid one. */
export function checkBillWithMethod(
  given: RawFields | null,
  pointer: string,
  rules: RowRules,
): CheckedBill & { readonly method?: string } {
  if (rules.keyPartnerId === undefined || given === null) return checkBill(given, pointer, rules);
  // A bill has no such field, but another partner's id must not be ignored with the unknown ones.
  const partner = given.get('partnerOrgId') ?? null;
  const why = whyOtherPartner(partner, rules.keyPartnerId);
  if (why !== null) {
    const fault = refusal('INVALID_FIELD', `${pointer}/partnerOrgId`, why);
    return withFault(checkBill(given, pointer, rules), fault, hashableValue(partner));
  }
  if (rules.ignoresBillMethod || !given.has('rentPayMethod')) return checkBill(given, pointer, rules);
  const bill = checkBill(without(given, 'rentPayMethod'), pointer, rules);
  const {
    values,
    faults: [fault],
    content,
  } = checkFields(METHOD_RULES.respell(given), pointer, METHOD_RULES, false);
  if (fault !== undefined) return withFault(bill, fault, content);
  return values.rentPayMethod ? { ...bill, method: values.rentPayMethod as string } : bill;
}

/** Like `checkStationFields`, with pointers that are relative to the station. */
export function checkStationOfPartner(given: RawFields, rules: RowRules): CheckedStation {
  const partner = given.get('partnerOrgId');
  if (rules.keyPartnerId === undefined || partner === undefined) return checkStationFields(given, '', rules);
  const station = checkStationFields(without(given, 'partnerOrgId'), '', rules);
  const why = whyOtherPartner(partner, rules.keyPartnerId);
  return why === null
    ? station
    : withFault(station, refusal('INVALID_FIELD', '/partnerOrgId', why), hashableValue(partner));
}

/** The station as it applies to a bill with its own payment method. It is refused if it names another method. */
export function checkStationWithMethod(given: RawFields, method: string, rules: RowRules): CheckedStation {
  const own = respellText(given.get('rentPayMethod') ?? '');
  if (own === '' || own === method)
    return checkStationOfPartner(new Map(given).set('rentPayMethod', method), rules);
  const [ofStation, ofBill] = [showRaw(own), showRaw(method)];
  const fault = refusal('INVALID_FIELD', '/rentPayMethod', {
    en: `rentPayMethod is ${ofStation.en} on the station but ${ofBill.en} on this bill. Send it in one place, or the same value in both.`,
    zh: `电站的 rentPayMethod 为 ${ofStation.zh}，而该账单的为 ${ofBill.zh}。请只填写一处，或保持一致。`,
  });
  return withFault(checkStationOfPartner(given, rules), fault, { method });
}

function without(fields: RawFields, name: string): RawFields {
  const others = new Map(fields);
  others.delete(name);
  return others;
}

/** @param invalid becomes part of the content, so that a corrected request is not taken for a repeated one */
function withFault<Checked extends CheckedStation | CheckedBill>(
  checked: Checked,
  fault: Refusal,
  invalid: unknown,
): Checked {
  return {
    ...checked,
    faults: [...checked.faults, fault],
    refusal: checked.refusal ?? fault,
    content: checked.content + JSON.stringify(invalid),
  };
}
