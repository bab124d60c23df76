/** All kinds of import share their routes, so the kind decides which limited token may use them (USR-25). */

import { KINDS } from '../../actions/imports/kinds.ts';
import type { ImportKindName } from '../../domain/imports/import.ts';
import type { Duty } from '../../domain/users/duty.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import type { ShownImport } from '../../store/imports/import-lists.ts';
import { listOrders } from '../../store/payments/session-and-order-lists.ts';
import { checkRole } from '../access/require-role.ts';
import type { Call } from '../route.ts';

/** No limited token imports the other kinds. */
const DUTIES_BY_KIND: { readonly [Kind in ImportKindName]?: readonly Duty[] } = {
  stations: ['platform'],
  mappings: ['platform'],
  'own-bills': ['platform'],
  'rent-plans': ['platform'],
  payees: ['platform'],
  'earlier-payments': ['platform'],
  results: ['treasury'],
};

type Sender = Pick<Call, 'request' | 'operator'>;

/** A limited token reads only imports of its duty's kinds. @throws RefusedError `DUTY_MISSING` */
export function checkReader({ request }: Sender, kind: ImportKindName): void {
  checkRole(request, 'viewer', DUTIES_BY_KIND[kind]);
}

/**
 * Checks the right to change an import. A limited token works only on its own files, so that it neither confirms a
 * cashier's file nor starts a clerk's undo.
 * @throws RefusedError `ROLE_MISSING`, `DUTY_MISSING`, `NOT_YOUR_IMPORT`
 */
export function checkImporter(
  { request, operator }: Sender,
  { kind, createdBy }: Pick<ShownImport, 'kind' | 'createdBy'>,
  role = KINDS[kind].role,
): void {
  checkRole(request, role, DUTIES_BY_KIND[kind]);
  if (operator.duty === undefined || createdBy === operator.name) return;
  throw new RefusedError('forbidden', 'NOT_YOUR_IMPORT', {
    en: `Your token is limited to the duty "${operator.duty}", so it can change only its own imports.`,
    zh: '您的令牌仅限一项职责，只能处理它自己上传的文件。',
  });
}

/**
 * The platform's earlier payments are for the changeover. Afterwards, such a file could call a failed transfer paid (USR-27).
 * @throws RefusedError `CHANGEOVER_ENDED`
 */
export async function checkChangeover(
  db: Db,
  { operator }: Sender,
  { kind, partnerOrgId }: Pick<ShownImport, 'kind' | 'partnerOrgId'>,
): Promise<void> {
  if (operator.duty === undefined || kind !== 'earlier-payments') return;
  const filter = { partnerOrgId, status: null, stationSelection: null, steps: null };
  if ((await listOrders(db, filter, { beforeId: null, limit: 1 })).items.length === 0) return;
  throw new RefusedError('forbidden', 'CHANGEOVER_ENDED', {
    en: 'A limited token records earlier payments only for a partner that has no payment order yet. Name that partner in the upload, or let a clerk import the file.',
    zh: '仅限一项职责的令牌只能为尚无付款单的合作方录入历史付款。请在上传时指定该合作方，或由财务人员导入此文件。',
  });
}
