/**
 * The texts of the warnings that a clerk sees before a verification or a decision. Each warning states the facts, and
 * advises how to avoid settling the same money twice.
 */
import type { Withheld } from '../ledger/earnings.ts';
import { type Amount, amount, lesserOf, moneyText } from '../money.ts';
import type { Text } from '../text.ts';
import type { BillDifference } from './corrections.ts';
import { DECISION_KIND_WORDS } from './owed-words.ts';

export const WARNING_CODES = [
  'DEDUCTION_CHANGED',
  'MAY_CORRECT_EARLIER_MONTH',
  'MAY_BE_CORRECTED_LATER',
  'IGNORED_FIELD',
] as const;

export type WarningCode = (typeof WARNING_CODES)[number];

export interface Warning {
  readonly code: WarningCode;
  readonly message: Text;
  readonly advice: Text;
}

/** A warning with its advice, for a refusal. */
function describeWarning({ message, advice }: Warning): Text {
  return { en: `${message.en} ${advice.en}`, zh: message.zh + advice.zh };
}

type Items = readonly { readonly month: string; readonly amount: string | Amount }[];

const { PAY, GIVEN_UP, OFFSET, WRITTEN_OFF } = DECISION_KIND_WORDS;
const NAMED_MONTHS_MAX = 3;
const WITHHELD_WORDS = {
  deduction: { en: 'the deduction', zh: '抵扣' },
  freeze: { en: 'the frozen amount', zh: '冻结金额' },
};

export function changedDeduction(
  changed: readonly (keyof Withheld)[],
  pushed: Withheld,
  counted: Withheld,
): Warning {
  const changes = changed.map((name) => {
    const [from, to] = [counted, pushed].map((one) => yuan(amount(one[name])));
    const { en, zh } = WITHHELD_WORDS[name];
    return { en: `${en} from ${from} to ${to}`, zh: `${zh}从 ${from} 改为 ${to}` };
  });
  return {
    code: 'DEDUCTION_CHANGED',
    message: {
      en: `This bill changes ${changes.map(({ en }) => en).join(', and ')}.`,
      zh: `这张账单把${changes.map(({ zh }) => zh).join('，')}。`,
    },
    advice: {
      en:
        'The change affects the rent that the owner receives, so verify the bill only if the ' +
        'change is correct. If you reject the bill, the previous amounts apply, and payments ' +
        'already made are not affected. If the partner has already proposed less because of ' +
        `the change, also choose “${PAY.en}” on the household’s page.`,
      zh: `这会改变户主可得的租金，请确认无误后再核对通过。判为不合格则仍按原金额计算，已付款项不受影响；合作方已少拟付的部分，请再到农户页面“${PAY.zh}”。`,
    },
  };
}

export function explainedDifference(difference: BillDifference, open: Items): Warning {
  const code = 'MAY_CORRECT_EARLIER_MONTH';
  const [by, sum, months] = [yuan(difference.amount), yuan(unsignedTotalOf(open)), monthsOf(open)];
  if (difference.direction === 'MORE')
    return {
      code,
      message: {
        en:
          `This bill is ${by} above ours, and the owner is still owed ${sum} for ` +
          `${months}. The partner may have added that rent to this bill.`,
        zh: `这张账单比我方多 ${by}，而该户主 ${months} 还有 ${sum} 租金未付，合作方可能把它并入了这张账单。`,
      },
      advice: {
        en:
          `If so, pay our amount, and then choose “${PAY.en}” for the earlier rent on the ` +
          'household’s page (if its bill was rejected, verify that bill at our amount). If you pay ' +
          'the partner’s amount, the earlier rent stays outstanding and can be paid twice.',
        zh: `如属实，请按我方金额付款，再到农户页面“${PAY.zh}”之前的租金（该账期的账单不合格时，请改为按我方金额核对通过）。若按合作方金额付款，那笔租金仍显示未付，可能重复支付。`,
      },
    };
  const settled = yuan(lesserOf(difference.amount, unsignedTotalOf(open)));
  return {
    code,
    message: {
      en:
        `This bill is ${by} below ours, and the owner was overpaid ${sum} for ` +
        `${months}. The partner may be recovering that money with this bill.`,
      zh: `这张账单比我方少 ${by}，而该户主 ${months} 多付了 ${sum}，合作方可能在这张账单中扣回。`,
    },
    advice: difference.endsWithOurAmount
      ? {
          en:
            'If so, pay our amount, make sure that the overpaid bill is verified, and recover the ' +
            `overpayment on the household’s page (“${OFFSET.en}”) before you submit this bill for payment. ` +
            'If you pay the partner’s amount, the overpayment stays open and can be recovered twice.',
          zh: `如属实，请按我方金额付款，确认多付的账单已核对，并在提交付款前到农户页面扣回多付款（“${OFFSET.zh}”）。若按合作方金额付款，多付款仍显示未结，可能重复扣回。`,
        }
      : {
          en:
            'The deduction applies whether you pay our amount or the partner’s. If the deduction ' +
            'recovers the overpayment, verify the bill, approve its deduction if the bill is held ' +
            `for approval, and mark ${settled} of the overpayment as “${WRITTEN_OFF.en}” on the ` +
            'household’s page. An offset would recover the overpayment twice.',
          zh: `无论按哪一方金额，这笔抵扣都会扣除。如属实，请核对通过（抵扣待批准时一并批准），再到农户页面“${WRITTEN_OFF.zh}”多付款 ${settled}。再做抵减会重复扣回。`,
        },
  };
}

export function settledAlready(difference: BillDifference, settled: Items): Warning {
  const [by, months] = [yuan(difference.amount), monthsOf(settled)];
  const message = {
    MORE: {
      en: `This bill is ${by} above ours, and a supplementary payment of ${by} for ${months} is already approved.`,
      zh: `这张账单比我方多 ${by}，而 ${months} 已批准补付 ${by}。`,
    },
    LESS: {
      en: `This bill is ${by} below ours, and an overpayment of ${by} for ${months} is already recovered.`,
      zh: `这张账单比我方少 ${by}，而 ${months} 多付的 ${by} 已经收回。`,
    },
  }[difference.direction];
  const advice = difference.endsWithOurAmount
    ? {
        en: 'If this is the same money, pay our amount. The partner’s amount would settle it twice.',
        zh: '如是同一笔钱，请按我方金额付款，否则会重复结算。',
      }
    : {
        en: 'If this is the same money, reject the bill, and ask the partner to remove the deduction.',
        zh: '如是同一笔钱，请判为不合格，并请合作方去掉这笔抵扣。',
      };
  return { code: 'MAY_CORRECT_EARLIER_MONTH', message, advice };
}

export function billedBefore(difference: BillDifference, unpaid: Items): Warning {
  return {
    ...explainedDifference(difference, unpaid),
    advice: {
      en: 'If so, pay our amount. The earlier rent has its own bill, so the partner’s amount would pay it twice.',
      zh: '如属实，请按我方金额付款。之前的租金已有账单，按合作方金额付款会重复支付。',
    },
  };
}

export function balancedLater(later: readonly BillDifference[]): Warning {
  return {
    ...acceptedDifference(later),
    advice: {
      en:
        'If that bill already makes up for this bill’s difference, choose the partner’s amount ' +
        'for this bill too. Paying our amount would correct the difference twice.',
      zh: '如果那张账单已抵平这里的差异，本账单也请按合作方金额付款，否则会重复更正。',
    },
  };
}

export function waivedBefore(waived: Items): Warning {
  const [sum, months] = [yuan(unsignedTotalOf(waived)), monthsOf(waived)];
  return {
    code: 'MAY_CORRECT_EARLIER_MONTH',
    message: {
      en: `Rent of ${sum} for ${months} was waived.`,
      zh: `${months} 的租金 ${sum} 已按“${GIVEN_UP.zh}”处理。`,
    },
    advice: {
      en:
        'If the rent was waived because this payment included it, undo ' +
        'the waiver too. Otherwise the owner loses that rent.',
      zh: '如果当时是因为这笔付款已包含该租金，请同时撤销该项处理，否则户主会少得这笔租金。',
    },
  };
}

export function billedLater(later: readonly BillDifference[]): Warning {
  return {
    ...acceptedDifference(later),
    advice: {
      en:
        `If so, reject this bill, and choose “${GIVEN_UP.en}” for its rent on ` +
        'the household’s page. Otherwise the rent is paid twice.',
      zh: `如属实，请把这张账单判为不合格，再到农户页面对其租金选择“${GIVEN_UP.zh}”，否则会重复支付。`,
    },
  };
}

/** @param later at least one, all in the same direction */
export function acceptedDifference(later: readonly BillDifference[]): Warning {
  const code = 'MAY_BE_CORRECTED_LATER';
  const items = later.map((one) => ({ month: one.bill.month, amount: one.amount }));
  const [by, months] = [yuan(unsignedTotalOf(items)), monthsOf(items)];
  if (later[0]!.direction === 'MORE')
    return {
      code,
      message: {
        en:
          `For ${months}, the verified amount is ${by} more than our own ` +
          'amount. The extra amount may already include this rent.',
        zh: `${months} 已核对通过的金额比我方多 ${by}，其中可能已包含这笔租金。`,
      },
      advice: {
        en: `If so, do not pay the rent again. Request “${GIVEN_UP.en}” instead for the amount that was already included.`,
        zh: `如属实，请勿再补付，已包含的部分应改为申请“${GIVEN_UP.zh}”。`,
      },
    };
  return {
    code,
    message: {
      en:
        `For ${months}, the verified amount is ${by} less than our own amount. ` +
        'The reduction may already have recovered this overpayment.',
      zh: `${months} 已核对通过的金额比我方少 ${by}，可能已扣回这笔多付款。`,
    },
    advice: {
      en:
        'If so, do not recover the overpayment again. Request ' +
        `“${WRITTEN_OFF.en}” instead for the amount that was already ` +
        'recovered.',
      zh: `如属实，请勿再扣回，已扣回的部分应改为申请“${WRITTEN_OFF.zh}”。`,
    },
  };
}

function yuan(value: Amount): string {
  return `¥${moneyText(value)}`;
}

function unsignedTotalOf(items: Items): Amount {
  return items.reduce((sum, one) => sum.plus(one.amount), amount(null)).abs();
}

function monthsOf(items: Items): string {
  const months = [...new Set(items.map(({ month }) => month))].sort();
  return months.length > NAMED_MONTHS_MAX ? `${months[0]} – ${months.at(-1)}` : months.join(', ');
}

/** @returns the text of the first warning that is not accepted, and the answer that accepts all; null if there is none */
export function findUnaccepted(
  warnings: readonly Warning[],
  accepted: readonly WarningCode[],
): { readonly text: Text; readonly answer: { readonly acceptedWarnings: WarningCode[] } } | null {
  const first = warnings.find(({ code }) => !accepted.includes(code));
  if (first === undefined) return null;
  return {
    text: describeWarning(first),
    answer: { acceptedWarnings: [...new Set(warnings.map(({ code }) => code))] },
  };
}
