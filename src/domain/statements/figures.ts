/** The figures of a monthly statement, and its equation (STM-1). One bill has the same figures as a whole partner. */
import { amount, moneyText } from '../money.ts';

/** The amounts that change what is owed during a month, each with its sign in the equation. */
export const MOVEMENT_SIGNS = {
  rent: 1,
  deductions: -1,
  paid: -1,
  earlierPayments: -1,
  returned: 1,
  refunded: 1,
  offsets: -1,
  writtenOff: 1,
  corrections: 1,
  moved: 1,
} as const;
export type Movement = keyof typeof MOVEMENT_SIGNS;
export const MOVEMENTS = Object.keys(MOVEMENT_SIGNS) as Movement[];

/** The amounts that stand beside the equation, as they are at the end of the month. */
export const BESIDE = ['unverified', 'rejected', 'frozen', 'overpaid'] as const;
/** A bill with one of these amounts goes on into the next month. */
export const BALANCES = ['closing', ...BESIDE] as const;

export const FIGURES = ['opening', ...MOVEMENTS, ...BALANCES] as const;
export type Figure = (typeof FIGURES)[number];
/** CNY. */
export type Figures = Readonly<Record<Figure, string>>;

export const ZERO = '0.00';

export function figuresFrom<Value>(valueOfFigure: (figure: Figure) => Value): Record<Figure, Value> {
  return Object.fromEntries(FIGURES.map((name) => [name, valueOfFigure(name)])) as Record<Figure, Value>;
}

export const NO_FIGURES: Figures = figuresFrom(() => ZERO);

/** Most figures of a bill are 0, and every push adds them, so zeros are skipped. */
export function plus(one: string, other: string): string {
  if (one === ZERO) return other;
  return other === ZERO ? one : moneyText(amount(one).plus(other));
}

export function minus(one: string, other: string): string {
  return other === ZERO ? one : moneyText(amount(one).minus(other));
}

export function addFigures(all: readonly Figures[]): Figures {
  return figuresFrom((name) => all.reduce((sum, figures) => plus(sum, figures[name]), ZERO));
}

export function closingOf(figures: Figures): string {
  return MOVEMENTS.reduce(
    (owed, name) => (MOVEMENT_SIGNS[name] === 1 ? plus : minus)(owed, figures[name]),
    figures.opening,
  );
}
