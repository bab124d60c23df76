/** Finds the version of a bank account that is in force: the newest one that was not rejected (PYE-2). */
import type { AccountKind } from '../../domain/payees/bank-account.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { alias, is, isNot, type Statement, sql } from '../statement.ts';
import { isOwnersVersion, ownerIdOf } from '../stations/periods.ts';

const version = alias(BankAccount, 'in_force');

function newest(selected: Statement, kind: AccountKind, subjectId: Statement, ownerId: Statement): Statement {
  return sql`(SELECT ${selected} FROM ${version.by('idx_bank_account_subject')}
    WHERE ${is(version.kind, kind)} AND ${version.subjectId} = ${subjectId} AND ${version.ownerId} = ${ownerId}
      AND ${isNot(version.status, 'REJECTED')}
    ORDER BY ${version.id} DESC LIMIT 1)`;
}

/**
 * The id of the version that takes all unpaid months of this month's owner, or null. Its status may still forbid a
 * payment.
 *
 * If a sale was recorded later, and the version's own month has passed to a later owner, nobody knows whose account it
 * is, unless it has its own owner's name. Then neither owner has a payee, and no older version returns.
 */
export function payeeIdOf(platformStationId: Statement, month: Statement): Statement {
  return ofPayee(version.id, platformStationId, month);
}

/** Not a look-up by `payeeIdOf`, because MySQL runs a subquery three times if its result is a key. */
export function payeeStatusOf(platformStationId: Statement, month: Statement): Statement {
  return ofPayee(version.status, platformStationId, month);
}

export function holderOfOwner(platformStationId: Statement, ownerId: Statement): Statement {
  return ofOwnersPayee(version.holder, platformStationId, ownerId);
}

function ofPayee(column: Statement, platformStationId: Statement, month: Statement): Statement {
  return ofOwnersPayee(column, platformStationId, ownerIdOf(platformStationId, month));
}

function ofOwnersPayee(column: Statement, platformStationId: Statement, ownerId: Statement): Statement {
  return newest(sql`IF(${isOwnersVersion(version)}, ${column}, NULL)`, 'PAYEE', platformStationId, ownerId);
}

/** The id of the project company's version, or null. Its status may still forbid a payment. */
export function payingAccountIdOf(projectCompanyId: Statement): Statement {
  return newest(version.id, 'PAYING', projectCompanyId, sql`0`);
}

export function payingStatusOf(projectCompanyId: Statement): Statement {
  return newest(version.status, 'PAYING', projectCompanyId, sql`0`);
}
