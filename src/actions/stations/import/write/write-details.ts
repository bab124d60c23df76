/** Writes the register's cells of a ledger, unless a clerk has edited them since the check (REG-3, REG-4). */

import {
  byField,
  isOwnerField,
  isPrivateField,
  REGISTER_FIELDS,
  type RegisterField,
  sentenceOf,
} from '../../../../domain/register/fields.ts';
import { isStoredValue } from '../../../../domain/register/judge-cell.ts';
import type { Person } from '../../../../domain/register/versions.ts';
import {
  detailsOf,
  findOwnerNamed,
  presentOwnerOf,
  type Register,
} from '../../../../domain/register/versions.ts';
import type { Text } from '../../../../domain/text.ts';
import { listRegisters } from '../../../../store/register/registers.ts';
import type { Transaction } from '../../../../store/transaction.ts';
import type { ImportContext, RowEnd } from '../../../imports/import-kind.ts';
import { openCells, type RowDetails } from '../../../register/sealed-cells.ts';
import { keepDetailChanges } from '../../../register/undo-details.ts';
import { type DetailEdit, keepNumbersAfterRename, writeDetails } from '../../../register/write-details.ts';
import { readForRows } from '../../find-named.ts';
import { judgeCells, noteOf } from '../changes/detail-changes.ts';
import { authorOf } from '../mapping-rows.ts';
import type { StationRowRequest } from '../station-rows.ts';

type ComparedOwner = Person & { readonly platformStationId: string };

/** Call it before the rows are written. Where the check has compared the owner, a changed name is a corrected spelling. */
export async function listComparedOwners(
  tx: Transaction,
  rows: readonly StationRowRequest[],
): Promise<ComparedOwner[]> {
  const registers = await listRegisters(
    tx,
    rows.flatMap(({ seenOwner }) => seenOwner?.platformStationId ?? []),
  );
  return [...registers.values()].map((one) => ({
    ...presentOwnerOf(one),
    platformStationId: one.platformStationId,
  }));
}

/**
 * Writes the details after the rest of their rows. The caller holds the guards of the existing stations.
 * @param written the ends of the rows so far @returns their final ends
 */
export async function writeRowDetails(
  tx: Transaction,
  context: ImportContext,
  rows: readonly StationRowRequest[],
  written: readonly RowEnd[],
  owners: readonly ComparedOwner[],
): Promise<RowEnd[]> {
  const author = { ...authorOf(context), importId: context.importId };
  const ends = [...written];
  await keepNumbersAfterRename(tx, owners, author);

  const own = rows.flatMap(({ named, details }, at) => {
    const end = ends[at]!;
    return details === undefined || end.outcome === 'REFUSED' ? [] : { named, details, end, at };
  });
  const registers = await readForRows(
    tx,
    own.map(({ named }) => named),
    listRegisters,
  );
  const edits = own.flatMap(({ named, details, end, at }, position) => {
    const register = registers[position];
    if (register === undefined) return [];
    const { faults, ...edit } = judgeAgain(tx, register, details);
    const isChanged = Object.keys(edit.values).length > 0;
    ends[at] = {
      ...noteOf(faults),
      ...end,
      ...(isChanged && end.outcome === 'UNCHANGED' && { outcome: 'CHANGED' }),
    };
    return isChanged ? { ...edit, isNew: named.platformStationId === null } : [];
  });
  await writeDetails(tx, edits, 'IMPORT', author);
  // The details of a new station are withdrawn with it.
  await keepDetailChanges(
    tx,
    context.importId,
    edits.filter(({ isNew }) => !isNew),
  );
  return ends;
}

const CHANGED_SINCE: Text = {
  en: 'is left out, because the value or the owner has changed since the check. Upload the file again',
  zh: '未导入：该项内容或户主在检查之后已有更改。请重新上传文件',
};

function judgeAgain(
  tx: Transaction,
  register: Register,
  details: RowDetails,
): DetailEdit & { readonly faults: Text[] } {
  const named = findOwnerNamed(register, details.ownerName);
  const owner = named ?? presentOwnerOf(register);
  const cells = { ...details.place, ...openCells(tx.secretKeys, details) };
  const { seenVersions, seenPlace = register.place } = details;
  // Nobody was asked about an ID number that another import has stored since.
  const newer = register.versions
    .slice(seenVersions)
    .filter(({ field, source }) => source === 'EDIT' || (field === 'idNumber' && source === 'IMPORT'));
  const hasChanged = (field: RegisterField) =>
    isPrivateField(field)
      ? newer.some((one) => one.field === field)
      : register.editedPlace.includes(field) && register.place[field] !== seenPlace[field];
  const present = detailsOf(register, owner);
  const stale = REGISTER_FIELDS.filter((field) => {
    const cell = cells[field];
    if (cell == null) return false;
    if (isOwnerField(field) && named === undefined) return true;
    return hasChanged(field) && !isStoredValue(field, cell, present[field]);
  });
  const { values, faults } = judgeCells(register, owner, { ...cells, ...byField(stale, () => null) });
  return {
    register,
    owner,
    values,
    faults: [...details.faults, ...faults, ...stale.map((field) => sentenceOf(field, CHANGED_SINCE))],
  };
}
