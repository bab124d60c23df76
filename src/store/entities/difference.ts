/** Differences, their monthly sums for each project company, and the snapshots for selecting payments (DIF, SNP). */

import { p } from '@mikro-orm/core';
import { AMOUNT_SUFFIXES } from '../../domain/ledger/compared-amounts.ts';
import type { DifferenceStatus } from '../../domain/ledger/difference.ts';
import type { Verification } from '../../domain/ledger/verification.ts';
import { alias } from '../statement.ts';
import {
  counter,
  createdAt,
  flag,
  id,
  instant,
  money,
  month,
  paymentFigures,
  sumOfMoney,
  text,
} from './columns.ts';
import { defineTable, UNMERGED_PAGES } from './define-table.ts';

/** The five amounts of a bill, with a prefix: `partnerSettlement`, `partnerRent`, and so on. */
const amountColumns = <Prefix extends 'partner' | 'platform' | 'diff'>(prefix: Prefix) =>
  Object.fromEntries(AMOUNT_SUFFIXES.map((name) => [`${prefix}${name}`, money().default('0.00')])) as Record<
    `${Prefix}${(typeof AMOUNT_SUFFIXES)[number]}`,
    ReturnType<typeof money>
  >;

/** The partner's bill and our own ("platform") bill of one station and month. The id of a missing bill is null. */
export const IncomeDifference = defineTable({
  name: 'IncomeDifference',
  tableName: 'fi_monthly_income_difference',
  comment: UNMERGED_PAGES,
  uniques: [{ name: 'uk_income_difference', properties: ['partnerOrgId', 'stationId', 'shareMonth'] }],
  indexes: [
    { name: 'idx_difference_project', properties: ['projectCompanyId', 'shareMonth'] },
    {
      name: 'idx_difference_list',
      properties: ['shareMonth', 'partnerOrgId', 'id', 'status', 'rentDifference'],
    },
  ],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    /** The platform station. */
    stationId: id(),
    /** The bill month. */
    shareMonth: month(),
    projectCompanyId: id(),
    partnerBillId: id().nullable(),
    platformBillId: id().nullable(),
    partnerAccountId: id().nullable(),
    platformAccountId: id().nullable(),
    ...amountColumns('partner'),
    ...amountColumns('platform'),
    ...amountColumns('diff'),
    /** `diffRent` without its sign. */
    rentDifference: money()
      .nullable()
      .generated((): string => `(abs(${alias(IncomeDifference).diffRent.text})) virtual`),
    status: text(16).$type<DifferenceStatus>(),
    /** 1: both bills exist. */
    bothSidesReady: flag(),
    /** The verification of the partner's bill. */
    partnerQueryStatus: text(16).$type<Verification>().nullable(),
    preRentCheckResult: text(8).nullable(),
    preRentCheckReason: text(255).nullable(),
    ...paymentFigures(),
    /** With `dataVersion`: the order number of the push that wrote the partner's bill (DIF-5). */
    acceptNo: id().defaultRaw('0'),
    dataVersion: id().defaultRaw('0'),
    /** Grows when the figures or the verification change. A snapshot with a lower number is out of date. */
    financialVersion: p.integer().default(1),
    createTime: createdAt(),
    updateTime: createdAt(),
  },
});

/** The differences of one project company and month, added up. */
export const ProjectIncomeDifference = defineTable({
  name: 'ProjectIncomeDifference',
  tableName: 'fi_project_income_difference',
  properties: {
    projectCompanyId: id().primary(),
    shareMonth: month().primary(),
    differenceCount: counter(),
    matchedCount: counter(),
    mismatchedCount: counter(),
    partnerOnlyCount: counter(),
    platformOnlyCount: counter(),
    partnerRent: sumOfMoney().default('0.00'),
    platformRent: sumOfMoney().default('0.00'),
    diffRent: sumOfMoney().default('0.00'),
    updateTime: createdAt(),
  },
});

/** One row for each partner, platform station and month. Bills are selected for payment from these rows (DEC-9). */
export const BillSnapshot = defineTable({
  name: 'BillSnapshot',
  tableName: 'fi_resident_income_payment_bill_dimension_snapshot',
  comment: UNMERGED_PAGES,
  uniques: [{ name: 'uk_bill_snapshot', properties: ['partnerOrgId', 'platformStationId', 'billYearMonth'] }],
  indexes: [
    { name: 'idx_snapshot_list', properties: ['billYearMonth', 'partnerOrgId', 'id', 'paymentStatus'] },
  ],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    platformStationId: id(),
    billYearMonth: month(),
    partnerBillId: id().nullable(),
    platformBillId: id().nullable(),
    diffId: id().nullable(),
    /** Our own account of the station, or else the partner's. */
    canonicalAccountId: id().nullable(),
    partnerRent: money().default('0.00'),
    platformRent: money().default('0.00'),
    deductionAmount: money().default('0.00'),
    freezeAmount: money().default('0.00'),
    ...paymentFigures(),
    partnerQueryStatus: text(16).$type<Verification>().nullable(),
    preRentCheckResult: text(8).nullable(),
    acceptNo: id().defaultRaw('0'),
    dataVersion: id().defaultRaw('0'),
    financialVersion: p.integer().default(0),
    /** The task that last wrote the snapshot, and its generation at that time. */
    taskId: id().defaultRaw('0'),
    requestGeneration: p.integer().default(0),
    snapshotTime: instant().nullable(),
    createTime: createdAt(),
    updateTime: createdAt(),
  },
});
