/** The project companies of payment orders: those that the bills of the published version have kept (CON-15). */

import { moneyText, sumOf } from '../../../domain/money.ts';
import type { Db } from '../../db.ts';
import { type CompanySum, OrderVersionFigures } from '../../entities/order-figures.ts';
import { ProjectCompanyTable } from '../../entities/partner.ts';
import { OrderBill, PaymentOrderTable, PaymentOrderVersionTable } from '../../entities/payment.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { AS, alias, type Columns, pick, type Statement, sql } from '../../statement.ts';
import { joinKeptNames, keptNames } from './order-bill-names.ts';

const bill = alias(OrderBill, 'b');
const figures = alias(OrderVersionFigures, 'figures');
const company = alias(ProjectCompanyTable, 'c');
const names = alias(OrderBillNames, 'company_bill');
const order = alias(PaymentOrderTable, 'o');
const version = alias(PaymentOrderVersionTable, 'company_version');

/** SQL condition. It reads one entry of the index, however many bills the order has. */
export function hasCompany(
  of: Columns<'id' | 'currentPublishVersion'>,
  companyId: string | Statement,
): Statement {
  return sql`(SELECT 1 FROM ${version} STRAIGHT_JOIN ${names.by('idx_order_bill_names_company')}
      ON ${names.paymentOrderVersionId} = ${version.id} AND ${names.projectCompanyId} = ${companyId}
   WHERE ${version.paymentOrderId} = ${of.id} AND ${version.targetDataVersion} = ${of.currentPublishVersion}
   LIMIT 1) IS NOT NULL`;
}

/** Adds today's names of each order's companies. */
export async function withCompanyNames<Order extends { readonly id: string }>(
  db: Db,
  orders: readonly Order[],
) {
  if (orders.length === 0) return [];
  const rows = await db.many(
    sql`SELECT ${order.id.as('orderId')}, ${company.name.as('name')} FROM ${order} STRAIGHT_JOIN ${company}
         WHERE ${order.id} IN (${orders.map(({ id }) => id)}) AND ${hasCompany(order, company.id)}
         ORDER BY ${company.id}`,
  );
  const byOrder = Map.groupBy(rows, ({ orderId }) => orderId);
  return orders.map((one) => ({
    ...one,
    projectCompanyNames: (byOrder.get(one.id) ?? []).map(({ name }) => name),
  }));
}

/** Reads all bills of the version. */
export async function sumByCompany(
  db: Db,
  versionId: string,
): Promise<{ companies: CompanySum[]; months: string[] }> {
  const rows = await db.many(
    sql`SELECT ${pick(keptNames, 'projectCompanyId')}, MAX(${keptNames.projectCompanyName}) ${AS.textOrNull('projectCompanyName')},
               ${pick(bill, 'billYearMonth')}, COUNT(*) ${AS.text('bills')}, SUM(${bill.amount}) ${AS.text('amount')}
          FROM ${bill.by('idx_order_bill_version')} ${joinKeptNames(bill.id)}
         WHERE ${bill.paymentOrderVersionId} = ${versionId} GROUP BY 1, 3 ORDER BY 1`,
  );
  const companies = [...Map.groupBy(rows, (row) => row.projectCompanyId)].map(([projectCompanyId, own]) => ({
    projectCompanyId,
    projectCompanyName: own[0]!.projectCompanyName,
    ...addUp(own),
  }));
  return { companies, months: [...new Set(rows.map((row) => row.billYearMonth))].sort() };
}

export function addUp(
  sums: readonly { readonly bills: number | string; readonly amount: string }[],
): Pick<CompanySum, 'bills' | 'amount'> {
  return {
    bills: sums.reduce((total, one) => total + Number(one.bills), 0),
    amount: moneyText(sumOf(sums.map((one) => one.amount))),
  };
}

/** A version that an earlier release has submitted is added up each time (ORD-1). */
export async function readCompanySums(db: Db, versionId: string): Promise<readonly CompanySum[]> {
  const stored = await db.maybeOne(
    sql`SELECT ${pick(figures, 'companies')} FROM ${figures} WHERE ${figures.paymentOrderVersionId} = ${versionId}`,
  );
  return stored?.companies ?? (await sumByCompany(db, versionId)).companies;
}
