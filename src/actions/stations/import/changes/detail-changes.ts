/** Checks the register's cells in a row of a ledger. A cell that cannot be stored is reported, and never refuses its row (REG-3). */

import type { RowRefusal } from '../../../../domain/imports/import.ts';
import { hasPhoneNumber } from '../../../../domain/masked.ts';
import {
  byField,
  DETAILS_LEFT_OUT,
  type DetailChanges,
  maskDetail,
  PUBLIC_FIELDS,
  REGISTER_FIELDS,
  type RegisterField,
  sentenceOf,
} from '../../../../domain/register/fields.ts';
import { judgeCell } from '../../../../domain/register/judge-cell.ts';
import { MISPLACED, readDetail } from '../../../../domain/register/read-detail.ts';
import {
  detailsOf,
  EMPTY_REGISTER,
  findOwnerNamed,
  type Person,
  presentOwnerOf,
  type Register,
} from '../../../../domain/register/versions.ts';
import type { Roof, WantedRoof } from '../../../../domain/stations/roof.ts';
import type { Text } from '../../../../domain/text.ts';
import { joinSentences } from '../../../../domain/text.ts';
import type { TableLayout } from '../../../../files/table.ts';
import { listedRows } from '../../../../files/table-refusals.ts';
import { listRegisters } from '../../../../store/register/registers.ts';
import type { Store } from '../../../../store/store.ts';
import { type RowDetails, sealCells } from '../../../register/sealed-cells.ts';
import { readForRows } from '../../find-named.ts';
import type { LedgerCheck } from '../ledger/ledger-rows.ts';
import { changesOf, type JudgedRow, needsJudging, type Part, type PartVerdict } from './parts.ts';

/** Of several rows of one roof, the first with any details counts. Call `warn` after the last row. */
export function judgingDetails({ store, context, table: { layout } }: LedgerCheck): {
  readonly part: Part;
  warn(): void;
} {
  const fields = listFilledFields(layout);
  const seen = new Set<string | null>();
  const reported = new Map<string, { readonly fault: Text; readonly rowNos: number[] }>();
  const hasDetails = ({ details }: Roof) => fields.some((field) => details[field] != null);
  const part: Part = async (group) => {
    const own = group.filter(
      (one) => fields.length > 0 && needsJudging(one) && (hasDetails(one.roof) || one.roof.event),
    );
    if (own.length === 0) return new Map();
    const registers = await readForRows(
      store,
      own.map(({ roof }) => roof),
      listRegisters,
    );
    const verdicts = new Map<JudgedRow, PartVerdict>();
    for (const [at, one] of own.entries()) {
      const key = registers[at]?.platformStationId ?? `new ${one.roof.platformStationNo}`;
      if (seen.has(key)) continue;
      seen.add(key);
      const { verdict, faults } = judgeDetails(store, one, registers[at], fields);
      verdicts.set(one, verdict);
      for (const fault of faults) {
        if (!reported.has(fault.en)) reported.set(fault.en, { fault, rowNos: [] });
        reported.get(fault.en)!.rowNos.push(one.roof.rowNo);
      }
    }
    return verdicts;
  };
  const warn = () => {
    for (const { fault, rowNos } of reported.values()) {
      const { en, zh } = listedRows(rowNos);
      const leftOut = {
        en: `A value in ${en} is left out; the rent is not affected.`,
        zh: `${zh}有一项内容不导入，不影响租金。`,
      };
      context.show({ warnings: [joinSentences([leftOut, fault])] });
    }
  };
  return { part, warn };
}

/** Further phone numbers join the note (REG-16). */
function listFilledFields({ columns }: TableLayout): RegisterField[] {
  const isFilled = (field: string) =>
    columns.some(({ name, samples }) => name === field && samples.length > 0);
  return REGISTER_FIELDS.filter((field) => isFilled(field) || (field === 'note' && isFilled('phone')));
}

function judgeDetails(
  store: Store,
  { roof, verdict }: JudgedRow,
  stored: Register | undefined,
  fields: readonly RegisterField[],
): { readonly verdict: PartVerdict; readonly faults: readonly Text[] } {
  const register = stored ?? EMPTY_REGISTER;
  const named = {
    platformStationId: stored?.platformStationId ?? null,
    platformStationNo: roof.platformStationNo!,
  };
  const buyer = 'request' in verdict && verdict.request.change?.householdName;
  const owner: Person = buyer
    ? { ownerId: 'new', ownerName: buyer }
    : (findOwnerNamed(register, roof.householdName) ?? presentOwnerOf(register));
  const { values, faults } = judgeCells(
    register,
    owner,
    byField(fields, (field) => roof.details[field]),
  );
  faults.push(...listFaultsOfEvent(register, roof));
  const note = noteOf(faults);
  if (Object.keys(values).length === 0 && (note === undefined || !('request' in verdict)))
    return { verdict: { outcome: 'UNCHANGED', ...note }, faults };

  const before = detailsOf(register, owner);
  const changed = fields.filter((field) => field in values);
  const changes = Object.fromEntries(
    changed.map((field) => [
      field,
      [maskDetail(field, before[field]), maskDetail(field, values[field]!)] as const,
    ]),
  );
  // The cells are judged again when they are written.
  const cells: DetailChanges = byField(changed, (field) => roof.details[field]);
  const details: RowDetails = {
    ...sealCells(store.secretKeys, cells),
    place: byField(PUBLIC_FIELDS, (field) => cells[field]),
    ownerName: changesOf(verdict).householdName?.[1] ?? owner.ownerName,
    seenVersions: register.versions.length,
    seenPlace: byField(PUBLIC_FIELDS, (field) => (field in values ? before[field] : undefined)),
    faults,
  };
  return { verdict: { outcome: 'CHANGED', ...note, changes, request: { named, details } }, faults };
}

/** The numbers of a buyer or heir have moved from the row into its household event. */
function listFaultsOfEvent(register: Register, { event }: WantedRoof): Text[] {
  if (event === undefined) return [];
  const { kind, newOwner: ownerName } = event.happening;
  const owner = kind === 'NAME_CORRECTED' ? presentOwnerOf(register) : { ownerId: 'new', ownerName };
  return judgeCells(register, owner, event.numbers).faults;
}

export function judgeCells(
  register: Register,
  owner: Person,
  cells: DetailChanges,
): { readonly values: DetailChanges; readonly faults: Text[] } {
  const values: DetailChanges = {};
  const faults: Text[] = [];
  // A contract number may look like a phone number. Beside a wrong phone cell, the two are probably swapped.
  const lacksPhone =
    cells.phone != null && !cells.phone.includes('*') && 'fault' in readDetail('phone', cells.phone);
  for (const field of REGISTER_FIELDS) {
    const judged = cells[field] == null ? null : judgeCell(register, owner, field, cells[field]);
    if (judged === null) continue;
    if ('fault' in judged) faults.push(sentenceOf(field, judged.fault));
    else if (field === 'contractNo' && lacksPhone && hasPhoneNumber(judged.value))
      faults.push(sentenceOf(field, MISPLACED.fault));
    else values[field] = judged.value;
  }
  return { values, faults };
}

export function noteOf(faults: readonly Text[]): { readonly note: RowRefusal } | undefined {
  return faults.length === 0
    ? undefined
    : { note: { code: DETAILS_LEFT_OUT, message: joinSentences(faults) } };
}
