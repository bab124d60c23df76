/** How far an installation has come on the way to its first signed month. Each question reads the first rows of an index. */
import type { OperationAction } from '../../domain/audit/operation-words.ts';
import { LIVE_STATUSES } from '../../domain/payees/bank-account.ts';
import type { Db } from '../db.ts';
import { BankSignOff } from '../entities/bank.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { OperationAudit } from '../entities/engine.ts';
import { PartnerBill, PlatformBill } from '../entities/income.ts';
import { PartnerTable, ProjectCompanyTable, StationMappingTable } from '../entities/partner.ts';
import { PaymentOrderTable } from '../entities/payment.ts';
import { PaymentFact } from '../entities/payment-result.ts';
import { ConsoleUserTable } from '../entities/user.ts';
import { payingAccountIdOf } from '../payees/in-force.ts';
import { templateIdOf } from '../payments/lists/bank-templates.ts';
import { AS, alias, is, pick, type Statement, sql } from '../statement.ts';

const account = alias(BankAccount, 'v');
const company = alias(ProjectCompanyTable, 'c');
const audit = alias(OperationAudit, 'a');
const fact = alias(PaymentFact, 'f');
const mapping = alias(StationMappingTable, 'm');
const order = alias(PaymentOrderTable, 'o');
const ownBill = alias(PlatformBill, 'ob');
const partner = alias(PartnerTable, 'p');
const partnerBill = alias(PartnerBill, 'pb');
const user = alias(ConsoleUserTable, 'u');

const VERIFICATION: OperationAction = 'BILL_VERIFICATION';
const ORDERS_READ_MAX = 20;

async function hasRow(db: Db, rows: Statement): Promise<boolean> {
  const { found } = await db.one(sql`SELECT EXISTS (SELECT 1 FROM ${rows}) ${AS.numeric('found')}`);
  return Number(found) === 1;
}

/** Whether the bank has paid a bill of a payment order. */
export const hasPayment = (db: Db) => hasRow(db, sql`${fact} WHERE ${fact.paymentOrderId} > 0`);
export const hasMappedStation = (db: Db) =>
  hasRow(db, sql`${mapping} WHERE ${mapping.platformStationId} > 0`);
export const hasOwnBill = (db: Db) => hasRow(db, sql`${ownBill} WHERE ${ownBill.delFlag} = 0`);
export const hasPartnerBill = (db: Db) => hasRow(db, partnerBill);
/** Asks the audit, because no index of the bills begins with their verification. */
export const hasVerification = (db: Db) => hasRow(db, sql`${audit} WHERE ${audit.action} = ${VERIFICATION}`);

export const hasSignOff = (db: Db) => hasRow(db, alias(BankSignOff, 's'));
export const hasPayee = (db: Db) =>
  hasRow(db, sql`${account} WHERE ${is(account.kind, 'PAYEE')} AND ${is(account.status, LIVE_STATUSES)}`);
export const hasWaitingAccount = (db: Db) =>
  hasRow(db, sql`${account} WHERE ${is(account.status, 'WAITING')}`);

/** For each project company its paying account and that account's template, or nulls. */
export function listPayingAccounts(db: Db) {
  const accountId = payingAccountIdOf(company.id);
  return db.many(
    sql`SELECT ${accountId} ${AS.textOrNull('accountId')}, ${templateIdOf(accountId)} ${AS.textOrNull('templateId')}
          FROM ${company} ORDER BY ${company.id}`,
  );
}

export async function hasTwoClerks(db: Db): Promise<boolean> {
  const clerks = await db.many(
    sql`SELECT ${pick(user, 'id')} FROM ${user}
         WHERE ${user.disabledTime} IS NULL AND JSON_CONTAINS(${user.roles}, '"clerk"') LIMIT 2`,
  );
  return clerks.length === 2;
}

/** The oldest partner whose households we pay, if possible to their accounts; without one, the oldest of all. */
export async function findFirstPartner(db: Db) {
  const [first] = await db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId', 'paymentFlow', 'paysToPayees')} FROM ${partner}
         ORDER BY ${partner.paymentFlow} <=> 'ENABLED' DESC, ${partner.paysToPayees} DESC, ${partner.createTime}, ${partner.partnerOrgId} LIMIT 1`,
  );
  return first ?? null;
}

/** Of the newest orders, one that is published and not void. An approved one comes first. */
export async function findOpenOrder(db: Db) {
  const newest = await db.many(
    sql`SELECT ${pick(order, 'id', 'orderStatus', 'currentPublishVersion', 'auditStatus')} FROM ${order}
         ORDER BY ${order.id} DESC LIMIT ${ORDERS_READ_MAX}`,
  );
  const open = newest.filter((one) => one.orderStatus === 'OPEN' && one.currentPublishVersion !== null);
  return open.find((one) => one.auditStatus === 'APPROVED') ?? open[0] ?? null;
}
