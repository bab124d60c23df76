/** The lease has 30 panels at 40 a year each, so 100 a month, and ends on 15 August 2025. */
import { expect } from 'chai';
import { causeOfDifference } from '../../../src/domain/ledger/difference-cause.ts';
import { amount, moneyText } from '../../../src/domain/money.ts';
import { type PlanRow, rentOfMonth } from '../../../src/domain/rent-plans/rent-plan.ts';

const PLAN: PlanRow[] = [
  { firstDay: '2025-01-01', lastDay: '2025-08-15', unit: 'PANEL_YEAR', price: '40', panels: 30 },
];
const WHOLE_MONTH = 'It equals the rent of a whole month; our lease covers 15 of the 31 days.';

const CASES = [
  ['a whole month is not taken for 62 panels', '2025-08', '100.00', null, WHOLE_MONTH],
  ['nor if the bill states our panels', '2025-08', '100.00', 30, WHOLE_MONTH],
  ['a price of 48 is not taken for 36 panels', '2025-07', '120.00', null, ''],
  ['stated panels are named', '2025-07', '120.00', 36, 'The bill has a panel count of 36; our lease has 30.'],
  ['stated panels that give another rent are not', '2025-07', '120.00', 35, ''],
  ['another part of a month has no certain cause', '2025-08', '50.00', 30, ''],
] as const;

describe('the cause of a difference', () => {
  for (const [title, billYearMonth, partnerRent, sharingBlockCount, cause] of CASES)
    it(`VER-32 ${title}`, () => {
      const platformRent = rentOfMonth(PLAN, billYearMonth)!;
      const diffRent = moneyText(amount(partnerRent).minus(platformRent));
      const { en } = causeOfDifference(
        {
          ...{ status: 'MISMATCHED', paymentBasis: 'RENT', comparesDeductions: 0 },
          ...{ billYearMonth, partnerRent, platformRent, diffRent, sharingBlockCount },
          ...{ diffSettlement: '0.00', diffPreRent: '0.00', diffFreeze: '0.00', diffDeduction: '0.00' },
        },
        PLAN,
      );
      expect(en).to.equal(`The billed rent is ¥${diffRent} above ours. ${cause}`.trim());
    });
});
