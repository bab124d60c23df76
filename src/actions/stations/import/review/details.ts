/** Reviews the rows that change an ID number, or a detail that a clerk has edited (CHG-16, CHG-17). */
import { OUT_OF_DATE } from '../../../../domain/imports/difference.ts';
import type { Doubt } from '../../../../domain/imports/doubt.ts';
import { isOwnerField, REGISTER_FIELDS, type RegisterField } from '../../../../domain/register/fields.ts';
import { judgeCell } from '../../../../domain/register/judge-cell.ts';
import {
  detailsOf,
  EMPTY_REGISTER,
  findOwnerNamed,
  hasName,
  type Person,
  presentOwnerOf,
  type Register,
  wasEdited,
} from '../../../../domain/register/versions.ts';
import { type DetailChange, doubtOfDetail } from '../../../../domain/stations/review/details.ts';
import { ID_NUMBER_OF_OTHER } from '../../../../domain/stations/review/questions.ts';
import { listRegisters } from '../../../../store/register/registers.ts';
import { sealCells } from '../../../register/sealed-cells.ts';
import { askAbout, type ComparedRow, type Review } from './compared-row.ts';
import { listStoredHolders, type NumberHolders } from './number-holders.ts';

type ChangingRow = ComparedRow & { readonly change: DetailChange };

/** Call it after the owners are reviewed, because their answers decide whose the numbers are. */
export async function reviewDetails(
  review: Review,
  rows: readonly ComparedRow[],
  inFile: NumberHolders,
): Promise<void> {
  const changing = await listChanges(review, rows);
  const stored = await listStoredHolders(
    review.store,
    changing.flatMap(({ change }) => (change.field === 'idNumber' ? change.after : [])),
  );
  const findOther = ({ cells, change: { field, after, ownerName } }: ChangingRow) =>
    field !== 'idNumber' || ownerName === ''
      ? undefined
      : [...(stored.get(after) ?? []), ...(inFile.get(after) ?? [])].find(
          (one) =>
            one.stationNo !== cells.platformStationNo &&
            one.ownerName !== '' &&
            !hasName({ ownerId: '', ownerName }, one.ownerName),
        );
  const doubted = changing.flatMap((one): (ChangingRow & { readonly doubt: Doubt })[] => {
    const doubt = doubtOfDetail(one.change, findOther(one));
    return doubt === null ? [] : [{ ...one, doubt }];
  });
  for (const [one, { question, answer }] of await askAbout(review, doubted, ({ doubt }) => doubt)) {
    if (answer === OUT_OF_DATE.value && question === ID_NUMBER_OF_OTHER) leaveOutNumbers(review, one);
    else if (answer !== 'take') one.decision.cells[one.change.field] = null;
  }
}

/** A phone number has mostly shifted together with the ID number beside it. */
function leaveOutNumbers({ store }: Review, { decision }: ComparedRow): void {
  Object.assign(decision.cells, { phone: null, idNumber: null });
  if (decision.event !== undefined)
    decision.event = { ...decision.event, numbers: sealCells(store.secretKeys, {}) };
}

/** The values that the rows would store. The ordinary check reports the cells that are left out. */
async function listChanges({ store }: Review, all: readonly ComparedRow[]): Promise<ChangingRow[]> {
  const rows = all.filter(
    (one) =>
      one.cells.platformStationNo != null && REGISTER_FIELDS.some((field) => cellOf(one, field) != null),
  );
  if (rows.length === 0) return [];
  const registers = await listRegisters(
    store,
    rows.flatMap(({ roof }) => roof?.station.id ?? []),
  );
  return rows.flatMap((one) => {
    const { roof, cells, decision } = one;
    const register = registers.get(roof?.station.id ?? '') ?? EMPTY_REGISTER;
    const owner = ownerOf(one, register);
    const details = detailsOf(register, owner);
    return REGISTER_FIELDS.flatMap((field) => {
      const cell = cellOf(one, field);
      const judged = cell == null ? null : judgeCell(register, owner, field, cell);
      if (judged === null || 'fault' in judged) return [];
      // The second clerk who approves the event also decides about its numbers.
      const isApproved = decision.event !== undefined && isOwnerField(field);
      const change = {
        stationId: roof?.station.id ?? null,
        stationNo: roof?.station.stationNo ?? cells.platformStationNo!,
        ownerName: cells.householdName ?? owner.ownerName,
        phoneCell: cells.phone ?? null,
        field,
        before: isApproved ? null : details[field],
        after: judged.value,
        wasEdited: !isApproved && wasEdited(register, field, owner),
      };
      return { ...one, change };
    });
  });
}

/** Null if an earlier answer has left the cell out. The numbers of a buyer or heir have moved into the row's event. */
function cellOf({ cells, decision }: ComparedRow, field: RegisterField): string | null | undefined {
  const isInEvent = decision.event !== undefined && isOwnerField(field);
  return field in decision.cells && !isInEvent ? null : cells[field];
}

/** The person under whose name the row's numbers are stored so far. */
function ownerOf({ cells, decision }: ComparedRow, register: Register): Person {
  const name = cells.householdName ?? null;
  const kind = decision.event?.happening.kind;
  const buyer = { ownerId: 'new', ownerName: name ?? '' };
  if (kind !== undefined) return kind === 'NAME_CORRECTED' ? presentOwnerOf(register) : buyer;
  const hasSale = cells.changeFromMonth != null && name !== null;
  return findOwnerNamed(register, name) ?? (hasSale ? buyer : presentOwnerOf(register));
}
