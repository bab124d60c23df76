/**
 * Tells a clerk what a push does with each row of the file (ING-13). Whether a row is accepted was decided before, by
 * the rules of every push. A receipt has only the first reason to refuse a row; here all its faults are named.
 */

import {
  EQUAL_FIGURES,
  EQUAL_LOSES_VERDICT,
  type RowRefusal,
  type ShownChanges,
} from '../../domain/imports/import.ts';
import { consequencesOfBill } from '../../domain/imports/outlook.ts';
import { type BasisChanges, basisOfRow, type PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import { BILL_CONTENT } from '../../domain/ledger/verification.ts';
import { BILL_AMOUNTS } from '../../domain/money.ts';
import { FIRST_BILL_MONTH } from '../../domain/month.ts';
import { checkBill, checkStationFields, type RowRules } from '../../domain/pushes/check-row.ts';
import { judgeRow } from '../../domain/pushes/judge-row.ts';
import { withFieldWords } from '../../domain/pushes/pushed-field-words.ts';
import type { BillValues, StationValues } from '../../domain/pushes/pushed-fields.ts';
import type { Refusal } from '../../domain/pushes/refusal.ts';
import { joinSentences, type Text } from '../../domain/text.ts';
import type { Db } from '../../store/db.ts';
import type { PushedValues } from '../../store/ledger/former-bills.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { listPaidAmounts } from '../../store/payments/results/paid-amounts.ts';
import { type CurrentBill, listCurrentBills } from '../../store/pushes/current-bills.ts';
import type { CheckedRow, RowVerdict } from '../imports/import-kind.ts';
import type { AcceptanceResults } from './accept/acceptance-results.ts';
import type { PushColumn } from './push-columns.ts';
import { type BillRow, billRows, type PushTable, type TableEvents } from './table-events.ts';

export interface JudgedTable {
  readonly partnerOrgId: string;
  readonly basisChanges: BasisChanges;
  readonly table: PushTable;
  readonly rules: RowRules;
  readonly events: TableEvents;
  readonly rowResults: AcceptanceResults;
}

interface ReadRow extends BillRow {
  /** The row's position in the push. */
  readonly index: number;
  readonly values: StationValues & BillValues;
  /** The faults of its own fields. Their pointers are only the names of the fields, such as `/rent`. */
  readonly faults: readonly Refusal[];
}

type BillKey = Pick<ReadRow['values'], 'partnerStationNo' | 'billYearMonth'>;

export async function* billVerdicts(
  db: Db,
  judged: JudgedTable,
): AsyncGenerator<CheckedRow<PushColumn, null>[]> {
  const keepsVerdicts = (await findPartner(db, judged.partnerOrgId))?.keepsVerdicts === true;
  const storedKeyOf = ({ index, values }: ReadRow): BillKey => ({
    partnerStationNo: judged.rowResults.stationNoOf(index),
    billYearMonth: values.billYearMonth,
  });
  let index = 0;
  for await (const batch of billRows(db, judged.partnerOrgId, judged.table)) {
    const rows = batch.map((row) => readRow(row, index++, judged.rules));
    const accepted = rows.filter((row) => judged.rowResults.isAccepted(row.index));
    const bills = await loadCurrentBills(db, judged.partnerOrgId, accepted.map(storedKeyOf));
    const mapped = accepted.flatMap(({ index, values }) => {
      const platformStationId = judged.rowResults.mappingOf(index)?.platformStationId;
      const billYearMonth = values.billYearMonth as string;
      const partnerBillId =
        bills.get(billKeyOf({ partnerStationNo: judged.rowResults.stationNoOf(index), billYearMonth }))?.id ??
        null;
      return platformStationId
        ? { index, partnerOrgId: judged.partnerOrgId, platformStationId, billYearMonth, partnerBillId }
        : [];
    });
    const paid = new Map((await listPaidAmounts(db, mapped)).map((sum, at) => [mapped[at]!.index, sum]));
    yield rows.map((read) => {
      const stored = bills.get(billKeyOf(storedKeyOf(read)));
      const verdict = judged.rowResults.isAccepted(read.index)
        ? acceptedVerdict(read.values, stored, judged.rules, keepsVerdicts)
        : ({ outcome: 'REFUSED', refusal: refusalOf(read, judged) } as const);
      const isProposal = verdict.outcome !== 'REFUSED' && basisOf(read, judged) === 'PROPOSAL';
      // `countImportRows` adds up this value.
      const found = { proposal: isProposal ? (read.values.preRent as string | null) : null };
      const consequences = paid.has(read.index)
        ? consequencesOfBill(
            stored ?? null,
            read.values as PushedValues & ReadRow['values'],
            basisOf(read, judged),
            paid.get(read.index)!,
            stored,
          )
        : {};
      return {
        row: read.row,
        verdict: { ...verdict, amount: read.values.rent as string | null, found, consequences },
      };
    });
  }
}

function basisOf({ values }: ReadRow, { basisChanges }: JudgedTable): PaymentBasis {
  return basisOfRow(basisChanges, values.billYearMonth as string | null);
}

function readRow(row: BillRow, index: number, rules: RowRules): ReadRow {
  const station = checkStationFields(row.station, '', rules);
  const bill = checkBill(row.bill, '', rules);
  return {
    ...row,
    index,
    values: { ...station.values, ...bill.values },
    faults: [...station.faults, ...bill.faults],
  };
}

/** @returns by `billKeyOf` */
export async function loadCurrentBills(
  db: Db,
  partnerOrgId: string,
  keys: readonly BillKey[],
): Promise<Map<string, CurrentBill>> {
  const distinct = (name: keyof BillKey) => [...new Set(keys.map((key) => key[name] as string))];
  const bills = await listCurrentBills(
    db,
    partnerOrgId,
    distinct('partnerStationNo'),
    distinct('billYearMonth'),
  );
  return new Map(bills.map((bill) => [billKeyOf(bill), bill]));
}

export function billKeyOf(bill: BillKey): string {
  return `${bill.billYearMonth} ${bill.partnerStationNo}`;
}

/** A push replaces a bill, unless its version is lower. The verdict ends, unless the partner's terms keep it (VER-12). */
function acceptedVerdict(
  values: ReadRow['values'],
  current: CurrentBill | undefined,
  rules: RowRules,
  keepsVerdicts: boolean,
): RowVerdict<null> {
  if (current === undefined) return { outcome: 'CREATED', request: null };
  if (rules.versioned && Number(values.dataVersion) < Number(current.dataVersion))
    return { outcome: 'UNCHANGED' };
  const changes: Record<string, ShownChanges[string]> = {};
  for (const name of BILL_AMOUNTS) {
    if (current[name] !== values[name]) changes[name] = [current[name], values[name] as string | null];
  }
  const isRepeated = (name: (typeof BILL_CONTENT)[number]) =>
    current[name] === (name === 'isSupplement' ? Number(values[name]) : values[name]);
  const isEqual = BILL_CONTENT.every(isRepeated);
  if (current.partnerQueryStatus !== 'NOT_VERIFIED' && !(keepsVerdicts && isEqual))
    changes.partnerQueryStatus = [current.partnerQueryStatus, 'NOT_VERIFIED'];
  const note = changes.partnerQueryStatus ? EQUAL_LOSES_VERDICT : EQUAL_FIGURES;
  return { outcome: 'CHANGED', request: null, changes, ...(isEqual && { note }) };
}

function refusalOf(read: ReadRow, judged: JudgedTable): RowRefusal {
  const { row, faults, index } = read;
  const named = new Set(row.faults.map(({ column }) => `/${column ?? 'rent'}`));
  const ofStation = faults.length === 0 ? judged.rowResults.refusal(index) : mappingFault(read, judged);
  const others = [
    ...faults.filter(({ pointer }) => !named.has(pointer)),
    ...(ofStation === null ? [] : [ofStation]),
  ];
  const sentences = [
    ...row.faults.map(({ message }) => message),
    ...others.map((fault) => forClerks(fault, read, judged)),
  ];
  return {
    code: (faults[0] ?? ofStation!).reason,
    message: joinSentences(sentences),
  };
}

/** A push does not look further at a row with an invalid field. The clerk also learns whether its station is known. */
function mappingFault({ values, index }: ReadRow, { rowResults, rules }: JudgedTable): Refusal | null {
  if (values.partnerStationNo === null) return null;
  const mapping = rowResults.mappingOf(index);
  const row = {
    stationNo: values.partnerStationNo as string,
    partnerStationId: values.partnerStationId as string | null,
    month: (values.billYearMonth as string | null) ?? mapping?.activeFromMonth ?? '',
    stationPointer: '',
    billPointer: '',
  };
  // A month that is too early is a fault of its field already.
  const months = values.billYearMonth !== null && row.month >= FIRST_BILL_MONTH ? { months: rules } : {};
  return judgeRow(row, { mapping, acceptedBefore: null, lock: 'FREE', ...months });
}

/** The messages of a push address the partner's engineers. Those that a clerk could not act on are replaced. */
function forClerks(fault: Refusal, read: ReadRow, judged: JudgedTable): Text {
  const { values, bill, index } = read;
  const isOutdated =
    judged.rowResults.mappingOf(index)?.renumbered && fault.pointer.endsWith('/partnerStationNo');
  if (fault.reason === 'UNKNOWN_STATION' && isOutdated) return fault.message;
  if (fault.reason === 'UNKNOWN_STATION') {
    const month = fault.pointer.endsWith('/billYearMonth') ? values.billYearMonth : null;
    const first = judged.rowResults.mappingOf(index)?.activeFromMonth;
    if (month !== null && first != null && month! < first)
      return {
        en: `The partner’s station "${values.partnerStationNo}" has no station mapping for ${month}: its first month is ${first}, and earlier rent counts as settled. Only if it is unpaid, ask an operator for an earlier first month.`,
        zh: `合作方电站 "${values.partnerStationNo}" 没有 ${month} 账期的站号对照：它从 ${first} 开始，更早的租金视为已结清。确实未付的，才请运维提前起始账期。`,
      };
    return {
      en: `The partner’s station "${values.partnerStationNo}" has no station mapping${month === null ? '' : ` for ${month}`}. Correct the row, or ask an operator to import the mapping.`,
      zh: `合作方电站 "${values.partnerStationNo}" 没有${month === null ? '' : ` ${month} 账期的`}站号对照。请更正该行，或请运维导入站号对照。`,
    };
  }
  if (fault.reason === 'DUPLICATE_IN_PUSH') {
    const { sheet, rowNo } = judged.events.placeOf(judged.rowResults.acceptedBefore(index)!);
    return {
      en: `Row ${rowNo}${sheet === null ? '' : ` of the sheet "${sheet}"`} has the same station and month. Keep only one row for each bill.`,
      zh: `${sheet === null ? '' : `工作表“${sheet}”`}第 ${rowNo} 行的电站和账期与本行相同。每笔账单请只保留一行。`,
    };
  }
  if (fault.pointer === '/dataVersion' && !bill.has('dataVersion')) return VERSION_MISSING;
  const basis = basisOf(read, judged);
  return {
    en: withFieldWords(fault.message.en, 'en', basis),
    zh: withFieldWords(fault.message.zh, 'zh', basis),
  };
}

const VERSION_MISSING: Text = {
  en: 'This partner’s bills need a version. Fill in the column “Version” with the partner’s version number: 1 for a new bill, a higher number for a correction.',
  zh: '该合作方的账单必须带有数据版本。请在“数据版本”列填写合作方的版本号：新账单填 1，更正时填更大的数字。',
};
