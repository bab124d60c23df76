/** Rows and books for the tests of a ledger's checks. They need no database. */
import { readChoice } from '../../../src/domain/imports/difference.ts';
import { EMPTY_REGISTER } from '../../../src/domain/register/versions.ts';
import type { BookedCard, BookedRoof } from '../../../src/domain/stations/review/booked-roof.ts';
import type { Books, ComparedRow, RoofCheck } from '../../../src/domain/stations/review/roof-check.ts';
import {
  ROOF_FIELDS,
  type Roof,
  type WantedRoof,
  type WrittenCard,
} from '../../../src/domain/stations/roof.ts';

/** 张三's roof A-1, which partner 7 operates for the company 甲公司. */
export const STORED: BookedRoof = {
  station: { id: '1', stationNo: 'A-1', householdName: '张三', projectCompanyName: '甲公司' },
  owners: [{ id: '11', fromMonth: null, value: '张三' }],
  mappings: [
    {
      partnerOrgId: '7',
      partnerStationNo: 'A-1',
      projectCompanyName: '甲公司',
      activeFromMonth: '2026-01',
      activeToMonth: null,
      paymentCycle: null,
      partnerCycle: 'LAST_MONTH',
      openingBalance: '0.00',
      companies: [{ id: '21', fromMonth: null, value: '5' }],
    },
  ],
  cards: [],
  deadOwners: [],
  waiting: null,
};

const ACCOUNT = { bankName: '示例银行', bankCode: null, province: null, city: null, customerNo: null };

export const cardOf = (holder: string, accountNo: string): WrittenCard => ({
  ...{ ...ACCOUNT, holder, accountNo },
  fingerprints: [accountNo],
  fromMonth: null,
});

export const storedCardOf = (holder: string, accountNo: string, status = 'APPROVED') =>
  ({
    ...ACCOUNT,
    holder,
    status,
    ownerId: '11',
    fingerprint: accountNo,
    lastFour: accountNo.slice(-4),
  }) as BookedCard;

/** A row that names the stored roof, and says only what `values` says. */
export function rowOf(values: Partial<WantedRoof>, books: Partial<Books> = {}): ComparedRow {
  const written = {
    ...(Object.fromEntries(ROOF_FIELDS.map((field) => [field, null])) as unknown as Roof),
    ...{
      sheet: null,
      rowNo: 2,
      platformStationNo: 'A-1',
      paymentCycle: null,
      cycleWord: null,
      card: null,
      details: {},
    },
    ...{
      leaseStart: null,
      leaseEnd: null,
      paidUntil: null,
      faults: [],
      cardFaults: [],
      wrongColumns: [],
      isShifted: false,
    },
    ...values,
  };
  const stored = {
    roof: STORED,
    register: EMPTY_REGISTER,
    plan: undefined,
    companyNames: new Map(),
    numberHolders: [],
  };
  return {
    written,
    wanted: written,
    books: { currentMonth: '2026-12', partnerOrgId: '7', endHeading: undefined, ...stored, ...books },
  };
}

/** Runs the checks on one row. @param answers by the code of the question */
export function compare(
  checks: readonly RoofCheck[],
  given: ComparedRow,
  answers: Record<string, string> = {},
) {
  let row = given;
  const asked: string[] = [];
  for (const check of checks) {
    const difference = check(row, [row]);
    if (difference === null) continue;
    const { doubts = [] } = difference;
    const own = typeof doubts === 'function' ? doubts({ books: undefined, listedMonths: [] }) : doubts;
    asked.push(...own.map(({ question }) => question.code));
    const answered = own.map((one) => ({
      ...one,
      answer: null,
      ...readChoice(one.question, answers[one.question.code], one.difference?.options),
    }));
    row = { ...row, wanted: { ...row.wanted, ...difference.changeFor(answered) } };
  }
  return { asked, wanted: row.wanted };
}
