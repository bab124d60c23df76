/** Inspection rule. A partner's account belongs to one station and stores the totals of its bills. */
import { PartnerAccount, PartnerBill } from '../../../store/entities/income.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import type { FoundRow, Reader } from '../../../store/inspection/found.ts';
import type { KeyRange } from '../../../store/inspection/key-ranges.ts';
import { PARTNER_ACCOUNTS } from '../../../store/inspection/scan-keys.ts';
import { alias, sql } from '../../../store/statement.ts';
import { ADVICE_TO_REFRESH, type InvariantRule } from '../rule.ts';
import { listWrongAccounts, sumsOf } from './account-totals.ts';

const accounts = alias(PartnerAccount, 'a');
const bills = alias(PartnerBill);

export const partnerAccountTotals: InvariantRule = {
  code: 'PARTNER_ACCOUNT_TOTALS',
  targetType: 'PARTNER_ACCOUNT',
  shortName: { en: 'Wrong totals of partner accounts', zh: '合作方账户合计有误' },
  title: { en: 'A partner account is the sum of its bills', zh: '合作方账户等于其账单之和' },
  looksFor: {
    en: 'Partner accounts whose number of bills, totals, payable or paid amounts, or months do not match their bills',
    zh: '账单数、合计、应付、已付或账期与账单不符的合作方账户',
  },
  why: { en: 'People and reports read the account, not its bills', zh: '人员和报表查看的是账户，而不是账单' },
  whatToDo: {
    en: 'Push any bill of the station again, or request a full refresh: both calculate the totals again',
    zh: '重新报送该电站的任一账单，或请求全量刷新：两者都会重新计算合计',
  },
  inConsole: {
    problem: {
      en: 'Totals of a partner’s station differ from its bills',
      zh: '合作方电站账户的合计与账单不符',
    },
    advice: ADVICE_TO_REFRESH,
    isCorrectedByRefresh: true,
  },
  find: (reader) => findInRanges(reader, PARTNER_ACCOUNTS, listWrongPartnerAccounts),
};

/** Partners' accounts with wrong totals. Totals are written together with the bills, so they must fit at any time. */
function listWrongPartnerAccounts(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return listWrongAccounts(reader, range, {
    accounts,
    bills,
    billsByTouch: bills.by('idx_partner_bill_touched'),
    stationColumn: accounts.partnerStationNo.as('partnerStationNo'),
    // Each stored total of the account, with the SQL that calculates it from the bills.
    sums: { ...sumsOf(bills), cumulativeDeduction: sql`SUM(COALESCE(${bills.deductionAmount}, 0))` },
    // The SQL condition for accounts that are left out because their totals are still to be updated: here, none.
    isRefreshPending: sql`FALSE`,
  });
}
