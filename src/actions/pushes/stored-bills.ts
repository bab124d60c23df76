/**
 * A row with an unexplained value may be the correction of a stored bill. While the row waits or is left out, that bill
 * would be paid at its old amount. So the row stops its roof until a person has said that the bill is right (IMP-70).
 */
import { type AnsweredDoubt, type Doubt, option } from '../../domain/imports/doubt.ts';
import { STORED_BILL_CODE } from '../../domain/imports/open-questions.ts';
import { UNEXPLAINED_CODE } from '../../domain/imports/presets.ts';
import { isBillMonth } from '../../domain/month.ts';
import type { CurrentBill } from '../../store/pushes/current-bills.ts';
import type { DoubtFinder } from '../imports/screened-kind.ts';
import { billKeyOf, loadCurrentBills } from './bill-verdicts.ts';

const STORED_BILL: Doubt = {
  question: {
    code: STORED_BILL_CODE,
    text: {
      en: 'Some rows that are not imported have an earlier bill for the same month, which is not paid yet. These households are not paid until you answer. If an earlier bill is wrong, import a corrected row or reject that bill, and then decline this question.',
      zh: '部分未导入的行，同一账期已有尚未付款的账单。回答之前不会向这些农户付款。如果原账单有误，请先导入更正后的行或将原账单判为不合格，再放弃此问题。',
    },
    options: [option('keep', 'The earlier bills are right: pay them', '原账单无误，照常付款')],
  },
  finding: {
    en: 'This row is not imported, and may correct the month’s earlier bill.',
    zh: '此行未导入，它可能是对该账期原账单的更正。',
  },
  isAskedIfLeftOut: true,
};

const withholds = ({ question, answer }: AnsweredDoubt): boolean =>
  question.code === UNEXPLAINED_CODE && answer !== 'take';

export const storedBills: DoubtFinder = async (store, partnerOrgId) => async (rows) => {
  const keys = rows.map(({ doubts = [], cells: { partnerStationNo, billYearMonth } }) =>
    doubts.some(withholds) && partnerStationNo != null && billYearMonth != null && isBillMonth(billYearMonth)
      ? { partnerStationNo, billYearMonth }
      : null,
  );
  const bills = await loadCurrentBills(
    store,
    partnerOrgId!,
    keys.filter((key) => key !== null),
  );
  return keys.map((key) => (key !== null && mayBePaid(bills.get(billKeyOf(key))) ? [STORED_BILL] : []));
};

const mayBePaid = (bill: CurrentBill | undefined): boolean =>
  bill !== undefined && !['PAID', 'UNQUALIFIED', 'NOT_APPLICABLE'].includes(bill.paymentStatus);
