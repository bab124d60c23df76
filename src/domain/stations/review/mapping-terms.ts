/** Compares the mapping fields that decide which rent is paid, and when (CHG-6, CHG-12). */

import type { Doubt } from '../../imports/doubt.ts';
import type { PaymentCycle } from '../../ledger/payment-terms.ts';
import { PARTNERS_CYCLE_WORD, PAYMENT_CYCLE_WORDS } from '../../ledger/term-words.ts';
import { amount, moneyText } from '../../money.ts';
import { addMonths } from '../../month.ts';
import { type RentPlan, rentOfMonth } from '../../rent-plans/rent-plan.ts';
import type { Text } from '../../text.ts';
import { mappingRequestOf } from '../roof.ts';
import type { MappingRequest } from '../station-mapping.ts';
import { type BookedMapping, doubtAbout, type NamedStation } from './booked-roof.ts';
import { OTHER_CYCLE, OTHER_FIRST_MONTH, OTHER_LAST_MONTH, OTHER_OPENING_BALANCE } from './questions.ts';
import type { RoofCheck } from './roof-check.ts';

export const TERM_FIELDS = ['activeFromMonth', 'activeToMonth', 'paymentCycle', 'openingBalance'] as const;

type TermChange =
  | { readonly field: 'paymentCycle'; readonly before: Text; readonly after: Text }
  | {
      readonly field: 'activeFromMonth' | 'activeToMonth' | 'openingBalance';
      readonly before: string | null;
      readonly after: string;
    };

export const checkMappingTerms: RoofCheck = ({ written, books: { roof, partnerOrgId, plan } }) => {
  const mapping = roof?.mappings.find((one) => one.partnerOrgId === partnerOrgId);
  if (mapping === undefined) return null;
  const changes = listChangedTerms(mapping, mappingRequestOf(mapping.partnerStationNo, written));
  if (changes.length === 0) return null;
  return {
    doubts: changes.map((change) => doubtOfTerm(roof!.station, change, plan?.rows ?? [])),
    changeFor: (answered) =>
      Object.fromEntries(
        changes.flatMap(({ field }, at) => (answered[at]!.answer === 'take' ? [] : [[field, null]])),
      ),
  };
};

const wordOf = (cycle: PaymentCycle | null): Text =>
  cycle ? PAYMENT_CYCLE_WORDS[cycle] : PARTNERS_CYCLE_WORD;

/** A cycle that only repeats the partner's cycle is no change. */
function listChangedTerms(stored: BookedMapping, requested: MappingRequest): TermChange[] {
  const changes: TermChange[] = [];
  for (const field of ['activeFromMonth', 'activeToMonth'] as const) {
    const after = requested[field];
    if (after != null && after !== stored[field]) changes.push({ field, before: stored[field], after });
  }
  const { paymentCycle = stored.paymentCycle, openingBalance } = requested;
  const [before, after] = [stored.paymentCycle ?? stored.partnerCycle, paymentCycle ?? stored.partnerCycle];
  if (before !== after) changes.push({ field: 'paymentCycle', before: wordOf(before), after: wordOf(after) });
  if (openingBalance != null && !amount(openingBalance).equals(stored.openingBalance))
    changes.push({
      field: 'openingBalance',
      before: stored.openingBalance,
      after: moneyText(amount(openingBalance)),
    });
  return changes;
}

function doubtOfTerm(station: NamedStation, change: TermChange, plan: RentPlan['rows']): Doubt {
  const { field, before, after } = change;
  switch (field) {
    case 'activeFromMonth': {
      const finding = {
        en: `The partner’s first month becomes ${after}. The rent before ${after} is not billed through this partner.`,
        zh: `该合作方的第一个账期将改为 ${after}。${after} 之前的租金不通过该合作方出账。`,
      };
      return doubtAbout(station, OTHER_FIRST_MONTH, finding, change);
    }
    case 'activeToMonth': {
      const next = addMonths(after, 1);
      const finding = {
        en: `The partner’s last month becomes ${after}. The rent from ${next} on is not billed through this partner.`,
        zh: `该合作方的最后一个账期将改为 ${after}。${next} 起的租金不再通过该合作方出账。`,
      };
      return doubtAbout(station, OTHER_LAST_MONTH, finding, { ...change, effect: rentOfMonth(plan, next) });
    }
    case 'paymentCycle': {
      const finding = {
        en: `The payment cycle becomes “${after.en}”. This also changes when unpaid rent falls due.`,
        zh: `付款周期将改为“${after.zh}”，未付租金的到期时间也随之改变。`,
      };
      return doubtAbout(station, OTHER_CYCLE, finding, change);
    }
    case 'openingBalance': {
      const finding = { en: `The opening balance becomes ${after}.`, zh: `期初余额将改为 ${after}。` };
      const effect = moneyText(amount(after).minus(amount(before)));
      return doubtAbout(station, OTHER_OPENING_BALANCE, finding, { ...change, effect });
    }
  }
}
