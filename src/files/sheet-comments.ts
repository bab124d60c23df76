/** Keeps the comments of a sheet until their rows are read (FIL-15). */
import { columnLetters, type SheetComment } from './sheet.ts';

export class SheetComments {
  /** The texts by row and position. */
  readonly #rows = new Map<number, Map<number, string>>();

  /** The replies to a comment are joined to it. */
  add({ rowNo, position, text }: SheetComment): void {
    const texts = this.#rows.get(rowNo) ?? new Map<number, string>();
    texts.set(position, texts.has(position) ? `${texts.get(position)}\n${text}` : text);
    this.#rows.set(rowNo, texts);
  }

  /** @returns the comments of a row of data, by their position in the sheet */
  take(rowNo: number): { at: number; text: string }[] {
    const texts = [...(this.#rows.get(rowNo) ?? [])];
    this.#rows.delete(rowNo);
    return texts.map(([at, text]) => ({ at, text })).sort((one, other) => one.at - other.at);
  }

  /** The comments that no row has taken, as notes beside the table. The row's number is left out, as it may change. */
  listOthers(): string[][] {
    return [...this.#rows.values()].flatMap((texts) =>
      [...texts].map(([position, text]) => [`批注 / Comment (${columnLetters(position)}): ${text}`]),
    );
  }
}
