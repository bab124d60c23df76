/**
 * A fourth partner, which proposes what to pay and is paid after each quarter (AMT-1, AMT-3). It has three roofs of its
 * own, so the other figures of the example do not change. One of its proposals is held (AMT-4). It pays to payees,
 * and one of them waits for approval (PYT-2). Our side comes from rent plans (PLN-3).
 */

import { randomUUID } from 'node:crypto';
import { ApiClient } from '../../src/cli/client/api-client.ts';
import type { PushReply } from '../../src/cli/client/push-report.ts';
import { areAllComplete, watchPushes } from '../../src/cli/client/watch-pushes.ts';
import { OBSTACLE_WORDS, type ObstacleCode } from '../../src/domain/obstacles/obstacles.ts';
import { ACCOUNT_GAPS } from '../../src/domain/payments/account-gaps.ts';

import type { Text } from '../../src/domain/text.ts';
import type { DemoContext } from './demo-context.ts';
import { enterExampleAccounts } from './example-payees.ts';
import { ensurePartner } from './load-example.ts';
import { ADMIN_API, listAll, waitFor } from './payment-api.ts';

const PARTNER = {
  partnerOrgId: '860104',
  orgCode: 'JIFENG',
  name: '瓦上季丰新能源有限公司',
  paymentFlow: 'ENABLED',
  versioned: false,
  tolerance: '0.00',
  paymentBasis: 'PROPOSAL',
  paymentCycle: 'LAST_QUARTER',
  paysToPayees: true,
  demoKey: 'demo-key-jifeng-5a63',
} as const;
const { partnerOrgId, orgCode } = PARTNER;
const PROJECT_COMPANY_ID = '7371425';
/** This quarter is due from October 2026, the last month of the example. So later dates give the same results. */
const MONTHS = ['2026-07', '2026-08', '2026-09'] as const;
/** The leases end with that quarter, or each later month would add to the rent that covers the held proposal. */
const LEASE = { firstDay: '2016-10-01', lastDay: '2026-09-30', unit: 'PANEL_YEAR', price: '40' } as const;
const DEADLINE_MS = 60_000;

/** The partner proposes 0 for July and August, and `proposal` for September, which also has the deduction. */
const ROOFS = [
  {
    no: '0201',
    household: '周守田',
    accountNo: '9900003714250201634',
    waits: false,
    panels: 30,
    rent: '100.00',
    deduction: '0.00',
    proposal: '300.00',
    status: 'PAYABLE',
  },
  {
    no: '0202',
    household: '孟秀兰',
    accountNo: '9900003714250202582',
    waits: true,
    panels: 36,
    rent: '120.00',
    deduction: '30.00',
    proposal: '330.00',
    status: 'PAYABLE',
  },
  {
    no: '0203',
    household: '韩立秋',
    accountNo: '9900003714250203473',
    waits: false,
    panels: 30,
    rent: '100.00',
    deduction: '0.00',
    proposal: '400.00',
    status: 'PRE_RENT_FAILED',
  },
].map(({ no, ...roof }) => ({
  ...roof,
  platformStationNo: `PS371425${no}`,
  partnerStationNo: `JF371425-${no}`,
}));

interface Bill {
  readonly id: string;
  readonly acceptNo: string;
  readonly partnerStationNo: string;
  readonly billYearMonth: string;
  readonly paymentStatus: string;
  readonly currentPayable: string;
  readonly obstacles: readonly ObstacleCode[];
  readonly proposalCheck: { readonly available: string; readonly excess: string } | null;
}

/** @returns a sentence for each bill that has another status than expected */
export async function runQuarterlyPartner(context: DemoContext): Promise<Text[]> {
  const { world, say } = context;
  say({
    en: `\n${orgCode} is paid after each quarter, and proposes the amounts: 0 for ${MONTHS[0]} and ${MONTHS[1]}, and the whole quarter with ${MONTHS[2]}.`,
    zh: `\n${orgCode} 的付款周期为季初支付上季度，按拟付租金付款：${MONTHS[0]} 和 ${MONTHS[1]} 拟付 0 元，${MONTHS[2]} 拟付整个季度的租金。`,
  });
  await ensurePartner(world.store, PARTNER);
  await writeOurSide(world.admin);
  await enterExampleAccounts(world, PROJECT_COMPANY_ID, ROOFS);
  await pushQuarter(context);
  const bills = await verifyQuarter(world.admin);
  for (const bill of bills) if (bill.billYearMonth === MONTHS[2]) say(describeBill(bill));
  return bills.flatMap(faultsOf);
}

async function writeOurSide(admin: ApiClient): Promise<void> {
  for (const { platformStationNo, partnerStationNo, household, panels } of ROOFS) {
    const find = () =>
      listAll<{ platformStationId: string }>(admin, `own-stations?search=${platformStationNo}`);
    if ((await find()).length === 0)
      await admin.post(`${ADMIN_API}/own-stations`, {
        platformStationNo,
        platformStationName: `齐河县华店镇${household}户用电站`,
        householdName: household,
        projectCompanyId: PROJECT_COMPANY_ID,
      });
    const mapping = { partnerOrgId, partnerStationNo, platformStationNo, activeFromMonth: MONTHS[0] };
    await admin.post(`${ADMIN_API}/station-mappings`, mapping);
    const plan = { rows: [{ ...LEASE, panels }], billFromMonth: MONTHS[0] };
    await admin.post(`${ADMIN_API}/own-stations/${(await find())[0]!.platformStationId}/rent-plan`, plan);
  }
  // A plan states only the rent, so the one bill with a deduction is sent, and wins over it.
  const bills = ROOFS.filter(({ deduction }) => deduction !== '0.00').map(
    ({ platformStationNo, rent, deduction }) => ({
      platformStationNo,
      billYearMonth: MONTHS[2],
      rent,
      deductionAmount: deduction,
    }),
  );
  await admin.post(`${ADMIN_API}/platform-bills`, { partnerOrgId, bills });
}

async function pushQuarter({ world, lines }: DemoContext): Promise<void> {
  const stations = ROOFS.map(({ partnerStationNo, household, rent, deduction, proposal }) => ({
    partnerStationNo,
    householdName: household,
    bills: [
      { billYearMonth: MONTHS[0], rent, preRent: '0.00' },
      { billYearMonth: MONTHS[1], rent, preRent: '0.00' },
      { billYearMonth: MONTHS[2], rent, preRent: proposal, deductionAmount: deduction },
    ],
  }));
  const client = new ApiClient(world.url, PARTNER.demoKey);
  const { body } = await client.send<PushReply>('/api/v1/pushes', JSON.stringify({ stations }), {
    'content-type': 'application/json',
    'idempotency-key': `demo-${randomUUID()}`,
  });
  await watchPushes({
    pushes: [{ label: orgCode, client, pushId: body.pushId }],
    until: areAllComplete,
    what: 'the quarter to be processed',
    deadlineMs: DEADLINE_MS,
    lines,
  });
}

async function verifyQuarter(admin: ApiClient): Promise<readonly Bill[]> {
  const path = `partner-bills?partnerOrgId=${partnerOrgId}&monthFrom=${MONTHS[0]}&monthTo=${MONTHS[2]}`;
  const verifications = (await listAll<Bill>(admin, path)).map(({ id, acceptNo }) => ({
    partnerBillId: id,
    acceptNo,
    partnerQueryStatus: 'VERIFIED',
  }));
  await admin.post(`${ADMIN_API}/verifications`, { verifications });
  const bills = await waitFor(
    'the quarter to be verified',
    () => listAll<Bill>(admin, path),
    (all) => all.every(({ paymentStatus }) => paymentStatus !== 'NOT_VERIFIED'),
  );
  return bills.toSorted((one, other) => one.partnerStationNo.localeCompare(other.partnerStationNo));
}

function describeBill({
  partnerStationNo,
  paymentStatus,
  currentPayable,
  proposalCheck,
  obstacles,
}: Bill): Text {
  const accountGap = ACCOUNT_GAPS.find((gap) => obstacles.includes(gap));
  if (accountGap !== undefined) {
    const { en, zh } = OBSTACLE_WORDS[accountGap];
    return {
      en: `  ${partnerStationNo}: ${currentPayable} CNY payable, but it cannot be selected yet. ${en}.`,
      zh: `  ${partnerStationNo}：可付 ${currentPayable} 元，但${zh}，暂时不能选择。`,
    };
  }
  if (paymentStatus !== 'PRE_RENT_FAILED' || proposalCheck === null)
    return {
      en: `  ${partnerStationNo}: ${currentPayable} CNY payable`,
      zh: `  ${partnerStationNo}：可付 ${currentPayable} 元`,
    };
  const { available, excess } = proposalCheck;
  return {
    en: `  ${partnerStationNo}: held. Our own bills cover ${available} CNY, and the proposal is ${excess} CNY more. A clerk can approve it in the console.`,
    zh: `  ${partnerStationNo}：待批准。按我方账单可付 ${available} 元，拟付租金超出 ${excess} 元。财务人员可在控制台批准。`,
  };
}

function faultsOf({ partnerStationNo, billYearMonth, paymentStatus }: Bill): Text[] {
  const roof = ROOFS.find((one) => one.partnerStationNo === partnerStationNo);
  const expected = billYearMonth === MONTHS[2] ? roof?.status : 'SETTLED';
  if (roof === undefined || paymentStatus === expected) return [];
  return [
    {
      en: `${partnerStationNo}, ${billYearMonth}: is ${paymentStatus}, must be ${expected}`,
      zh: `${partnerStationNo}，${billYearMonth}：状态为 ${paymentStatus}，应为 ${expected}`,
    },
  ];
}
