/**
 * Writes changes of the household register, and audits them with masked values (REG-1, REG-5).
 *
 * Protected by: the guards of the platform stations, under which the caller has read the registers.
 */
import {
  byField,
  type DetailChanges,
  isPrivateField,
  maskDetail,
  OWNER_FIELDS,
  PUBLIC_FIELDS,
  REGISTER_FIELDS,
} from '../../domain/register/fields.ts';
import {
  type DetailSource,
  detailsOf,
  isSameOwner,
  type Person,
  type Register,
} from '../../domain/register/versions.ts';
import { recordOperations } from '../../store/audit/operation-audit.ts';
import { insertDetails, listRegisters, savePlaces } from '../../store/register/registers.ts';
import type { Transaction } from '../../store/transaction.ts';

export interface DetailAuthor {
  readonly actor: string;
  readonly reason: string | null;
  readonly importId?: string | null;
}

export interface DetailEdit {
  readonly register: Register;
  readonly owner: Person;
  /** They have passed `readDetail`. */
  readonly values: DetailChanges;
}

/** @param edits at most one for each station */
export async function writeDetails(
  tx: Transaction,
  edits: readonly DetailEdit[],
  source: DetailSource,
  { actor, reason, importId = null }: DetailAuthor,
): Promise<void> {
  const changed = edits.flatMap(({ register, owner, values }) => {
    const before = detailsOf(register, owner);
    const fields = REGISTER_FIELDS.filter(
      (field) => values[field] !== undefined && values[field] !== before[field],
    );
    const after = { ...before, ...byField(fields, (field) => values[field] ?? null) };
    return fields.length === 0 ? [] : { ...register, owner, fields, before, after };
  });
  await savePlaces(
    tx,
    changed
      .filter(({ fields }) => !fields.every(isPrivateField))
      .map(({ platformStationId, editedPlace, fields, after }) => ({
        platformStationId,
        ...byField(PUBLIC_FIELDS, (field) => after[field]),
        editedPlace: PUBLIC_FIELDS.filter(
          (field) => editedPlace.includes(field) || (source === 'EDIT' && fields.includes(field)),
        ),
      })),
  );
  const origin = { source, importId, eventId: null, enteredBy: actor };
  await insertDetails(
    tx,
    changed.flatMap(({ platformStationId, owner, fields, after }) =>
      fields
        .filter(isPrivateField)
        .map((field) => ({ ...owner, ...origin, platformStationId, field, value: after[field] })),
    ),
  );
  await recordOperations(
    tx,
    changed.map(({ platformStationId, fields, before, after }) => ({
      actor,
      reason,
      action: 'REGISTER_CHANGE',
      target: platformStationId,
      // Two masked addresses would look unchanged.
      before: byField(
        fields.filter((field) => maskDetail(field, before[field]) !== maskDetail(field, after[field])),
        (field) => maskDetail(field, before[field]),
      ),
      after: byField(fields, (field) => maskDetail(field, after[field])),
    })),
  );
}

/**
 * Lets owners keep their numbers after the spelling of their names was corrected. The former spelling keeps them too,
 * because paid months keep that name, and an undo brings it back.
 * @param renamed with the former names
 */
export async function keepNumbersAfterRename(
  tx: Transaction,
  renamed: readonly (Person & { readonly platformStationId: string })[],
  author: DetailAuthor,
): Promise<void> {
  const registers = await listRegisters(
    tx,
    renamed.map((one) => one.platformStationId),
  );
  const edits = renamed.flatMap((former) => {
    const register = registers.get(former.platformStationId)!;
    const owner = register.owners.find(({ ownerId }) => ownerId === former.ownerId);
    if (owner === undefined || isSameOwner(owner, former)) return [];
    return {
      register,
      owner,
      values: byField(OWNER_FIELDS, (field) => detailsOf(register, former)[field] ?? undefined),
    };
  });
  await writeDetails(tx, edits, 'RENAME', author);
}
