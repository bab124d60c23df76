/**
 * Reads what the comparison of bills needs (DIF-5): the partner's terms, and the accounts and bills of both sides. One
 * side is the partner; the other is the platform, which means us. Our tables call the platform station
 * `smallStationId`.
 */

import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { PartnerTable } from '../entities/partner.ts';
import { AS, alias, outerAlias, pick, type RowOf, sql } from '../statement.ts';
import { hasBillsOfMonths } from './billed-months.ts';
import { isEnteredByUs, wasAsked } from './chosen-sides.ts';

const partnerAccount = outerAlias(PartnerAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
const owner = alias(PartnerAccount, 'owner');
const partners = alias(PartnerTable);
const partnerAccounts = alias(PartnerAccount);
const platformAccounts = alias(PlatformAccount);
const platformBills = alias(PlatformBill);

/** A `paymentFlow` of null is not known. It must never be treated as DISABLED (DIF-6). */
export type PartnerTerms = RowOf<typeof PARTNER_TERMS>;

const PARTNER_TERMS = sql`SELECT ${pick(partners, 'partnerOrgId', 'paymentFlow', 'tolerance', 'autoVerifyUpTo')},
  ${pick(partners, 'basisChanges', 'paymentCycle', 'cycleMonth', 'roundingAllowance', 'comparesDeductions')}`;

export async function findPartnerTerms(
  db: Pick<Db, 'maybeOne'>,
  partnerOrgId: string,
): Promise<PartnerTerms | null> {
  return db.maybeOne(sql`${PARTNER_TERMS} FROM ${partners}
      WHERE ${partners.partnerOrgId} = ${partnerOrgId}`);
}

/** `accountId` is null if the account is missing; then the comparison fails (DIF-5). */
export type PartnerBillSide = RowOf<typeof PARTNER_BILL_SIDE>;

/** The current amounts. A missing amount counts as 0 (DEC-6). */
const PARTNER_BILL_SIDE = sql`${partnerBill.id.as('billId')}, ${partnerAccount.id.as('accountId')},
  ${pick(partnerBill, 'billYearMonth')},
    COALESCE(${partnerBill.settlementAmount}, 0.00) ${AS.text('settlement')}, ${pick(partnerBill, 'rent')},
    COALESCE(${partnerBill.preRent}, 0.00) ${AS.text('preRent')},
    COALESCE(${partnerBill.freezeAmount}, 0.00) ${AS.text('freeze')},
    COALESCE(${partnerBill.deductionAmount}, 0.00) ${AS.text('deduction')},
    ${pick(partnerBill, 'paymentBasis', 'comparesDeductions', 'ourAmounts', 'acceptedAmounts', 'raisedTo', 'cutTo')},
    ${pick(partnerBill, 'partnerQueryStatus', 'paymentStatus', 'paidAmount', 'pushId', 'acceptNo', 'dataVersion')},
    ${pick(partnerBill, 'ignoredMarks')},
    ${isEnteredByUs(partnerBill)} ${AS.numeric('isEnteredByUs')}, ${wasAsked(partnerBill)} ${AS.numeric('wasAsked')}`;

export async function listPartnerBillSides(db: Db, billIds: readonly string[]): Promise<PartnerBillSide[]> {
  if (billIds.length === 0) return [];
  return db.many(sql`SELECT ${PARTNER_BILL_SIDE}
      FROM ${partnerBill.by('PRIMARY')}
      LEFT JOIN ${partnerAccount.by('PRIMARY')}
        ON ${partnerAccount.id} = ${partnerBill.customerAccountId} AND ${partnerAccount.delFlag} = 0
      WHERE ${partnerBill.id} IN (${billIds})`);
}

export async function listPartnerBillSidesOfMonths(
  db: Db,
  partnerOrgId: string,
  partnerStationNos: readonly string[],
  months: readonly string[],
): Promise<(PartnerBillSide & { readonly partnerStationNo: string })[]> {
  if (partnerStationNos.length === 0 || !(await hasBillsOfMonths(db, partnerOrgId, months))) return [];
  // The account is joined twice: `owner` finds the bills even if it is deleted, and then `partnerAccount` makes
  // `accountId` null.
  return db.many(sql`SELECT ${PARTNER_BILL_SIDE}, ${pick(owner, 'partnerStationNo')}
      FROM ${owner.by('uk_partner_account')}
      STRAIGHT_JOIN ${partnerBill.by('uk_partner_bill')}
        ON ${partnerBill.customerAccountId} = ${owner.id} AND ${partnerBill.delFlag} = 0
      LEFT JOIN ${partnerAccount.by('PRIMARY')}
        ON ${partnerAccount.id} = ${owner.id} AND ${partnerAccount.delFlag} = 0
      WHERE ${owner.partnerOrgId} = ${partnerOrgId} AND ${owner.partnerStationNo} IN (${partnerStationNos})
        AND ${partnerBill.billYearMonth} IN (${months})`);
}

/** Account ids by the partner's station number. A station without an account has no entry. */
export async function listPartnerAccountIds(
  db: Db,
  partnerOrgId: string,
  partnerStationNos: readonly string[],
): Promise<Map<string, string>> {
  if (partnerStationNos.length === 0) return new Map();
  const rows = await db.many(sql`SELECT ${pick(partnerAccounts, 'id', 'partnerStationNo')}
       FROM ${partnerAccounts.by('uk_partner_account')}
      WHERE ${partnerAccounts.partnerOrgId} = ${partnerOrgId}
        AND ${partnerAccounts.partnerStationNo} IN (${partnerStationNos})
        AND ${partnerAccounts.delFlag} = 0`);
  return new Map(rows.map((row) => [row.partnerStationNo, row.id]));
}

export type PlatformAccountId = RowOf<typeof PLATFORM_ACCOUNTS>;

const PLATFORM_ACCOUNTS = sql`SELECT ${platformAccounts.id.as('accountId')},
    ${platformAccounts.smallStationId.as('platformStationId')}`;

/** Returns all accounts. If a station has more than one, they are duplicates and none of them may be used (DIF-11). */
export async function listPlatformAccounts(
  db: Db,
  partnerOrgId: string,
  platformStationIds: readonly string[],
): Promise<PlatformAccountId[]> {
  if (platformStationIds.length === 0) return [];
  return db.many(sql`${PLATFORM_ACCOUNTS}
      FROM ${platformAccounts.by('idx_platform_account')}
      WHERE ${platformAccounts.partnerOrgId} = ${partnerOrgId}
        AND ${platformAccounts.smallStationId} IN (${platformStationIds})
        AND ${platformAccounts.delFlag} = 0 ORDER BY ${platformAccounts.id}`);
}

export type PlatformBillSide = RowOf<typeof PLATFORM_BILLS>;

const PLATFORM_BILLS = sql`SELECT ${platformBills.id.as('billId')},
    ${platformBills.customerAccountId.as('accountId')},
    ${platformBills.smallStationId.as('platformStationId')}, ${pick(platformBills, 'billYearMonth')},
    COALESCE(${platformBills.settlementAmount}, 0.00) ${AS.text('settlement')}, ${pick(platformBills, 'rent', 'fromPlan')},
    COALESCE(${platformBills.preRent}, 0.00) ${AS.text('preRent')},
    COALESCE(${platformBills.freezeAmount}, 0.00) ${AS.text('freeze')},
    COALESCE(${platformBills.deductionAmount}, 0.00) ${AS.text('deduction')},
    ${platformBills.deductionAmount.as('statedDeduction')}, ${platformBills.freezeAmount.as('statedFreeze')}`;

export async function listPlatformBillSides(
  db: Db,
  accountIds: readonly string[],
  months: readonly string[],
): Promise<PlatformBillSide[]> {
  if (accountIds.length === 0 || months.length === 0) return [];
  return db.many(sql`${PLATFORM_BILLS}
      FROM ${platformBills.by('uk_platform_bill')}
      WHERE ${platformBills.customerAccountId} IN (${accountIds}) AND ${platformBills.billYearMonth} IN (${months})
        AND ${platformBills.delFlag} = 0`);
}
