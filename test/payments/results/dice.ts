/** Makes the choices of one step from its random numbers. */
export class Dice {
  readonly #numbers: Iterator<number>;
  constructor(numbers: Iterator<number>) {
    this.#numbers = numbers;
  }
  oneIn = (count: number): boolean => this.#numbers.next().value % count === 0;
  pick = <T>(all: readonly T[]): T | undefined => all[this.#numbers.next().value % all.length];
  shuffle = <T>(all: readonly T[]): T[] =>
    all
      .map((one) => ({ one, rank: this.#numbers.next().value }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ one }) => one);
}
