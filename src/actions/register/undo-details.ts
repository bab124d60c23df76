/**
 * Undoes the details that an import has changed (REG-6). The undo data names private versions by their ids and has none
 * of their values, so that key rotation and erasure need not rewrite it.
 *
 * Protected by: the guards of the platform stations.
 */
import type { KeptChange } from '../../domain/imports/undo.ts';
import {
  byField,
  type DetailChanges,
  isPrivateField,
  maskDetail,
  REGISTER_FIELDS,
  type RegisterField,
} from '../../domain/register/fields.ts';
import { detailsOf, findVersion, type Person, type Register } from '../../domain/register/versions.ts';
import { keepChanges } from '../../store/imports/import-changes.ts';
import { listRegisters, lockRegisters } from '../../store/register/registers.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { UndoContext, UndoEnd } from '../imports/import-kind.ts';
import { type DetailEdit, writeDetails } from './write-details.ts';

const SUBJECT = 'register/';
/** The value of each public field, and the version id of each private field. */
type References = DetailChanges;
type KeptDetails = KeptChange<References, References & { readonly owner: Person }>;

const isDetailChange = (change: KeptChange): change is KeptDetails => change.subject.startsWith(SUBJECT);
const fieldsIn = (values: DetailChanges) => REGISTER_FIELDS.filter((field) => field in values);

/** Call it after the edits are written. */
export async function keepDetailChanges(
  tx: Transaction,
  importId: string,
  edits: readonly DetailEdit[],
): Promise<void> {
  const after = await listRegisters(
    tx,
    edits.map(({ register }) => register.platformStationId),
  );
  const changes = edits.map(({ register, owner, values }): KeptDetails => {
    const { platformStationId } = register;
    const referencesIn = (state: Register) =>
      byField(fieldsIn(values), (field) =>
        isPrivateField(field) ? (findVersion(state, field, owner)?.id ?? null) : state.place[field],
      );
    return {
      subject: SUBJECT + platformStationId,
      cells: { platformStationId },
      former: referencesIn(register),
      written: { ...referencesIn(after.get(platformStationId)!), owner },
    };
  });
  await keepChanges(tx, importId, changes);
}

/** @param undoRest gets the changes of other subjects @returns in the order of `changes` */
export async function undoWithDetails(
  tx: Transaction,
  { author, undone }: UndoContext,
  changes: readonly KeptChange[],
  undoRest: (rest: readonly KeptChange[]) => Promise<UndoEnd[]>,
): Promise<UndoEnd[]> {
  const ofRest = await undoRest(changes.filter((one) => !isDetailChange(one)));
  const registers = await lockRegisters(
    tx,
    changes.filter(isDetailChange).map(({ cells }) => cells.platformStationId!),
  );
  const edits: DetailEdit[] = [];
  const ends = changes.map((change): UndoEnd => {
    if (!isDetailChange(change)) return ofRest.shift()!;
    const { cells, former, written } = change;
    const register = registers.get(cells.platformStationId!);
    if (register === undefined) return 'CHANGED_SINCE';
    const resolve = (kept: References, field: RegisterField) =>
      (isPrivateField(field) ? register.versions.find(({ id }) => id === kept[field])?.value : kept[field]) ??
      null;
    const [fields, present] = [fieldsIn(written), detailsOf(register, written.owner)];
    if (fields.some((field) => present[field] !== resolve(written, field))) return 'CHANGED_SINCE';
    const values = byField(fields, (field) => resolve(former!, field));
    edits.push({ register, owner: written.owner, values });
    return {
      changes: byField(
        fields,
        (field) => [maskDetail(field, present[field]), maskDetail(field, values[field])] as const,
      ),
    };
  });
  await writeDetails(tx, edits, 'UNDO', { ...author, importId: undone.id });
  return ends;
}
