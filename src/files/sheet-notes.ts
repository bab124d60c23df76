/** Collects the rows and columns of a sheet that a person should know about (FIL-4, FIL-11). */
import { andOthers, type Text } from '../domain/text.ts';
import { columnLetters, type SheetRow } from './sheet.ts';

const ROW_NOTES = {
  struck: { en: 'Values are struck through', zh: '有内容带删除线' },
  unchecked: { en: 'Totals that could not be checked', zh: '无法检查的合计' },
  hidden: { en: 'Hidden rows were read too', zh: '隐藏的行也已读取' },
  skipped: { en: 'Treated as titles, notes or signatures, and not read', zh: '视为标题、说明或签字而未读取' },
  rounded: {
    en: 'Formulas with hidden decimals were read as they are shown',
    zh: '带有隐藏小数的公式已按显示的金额读取',
  },
  joined: { en: 'The month was completed from the column of years', zh: '账期已按年份列补全' },
  withoutMonths: { en: 'No month has an amount', zh: '各月均无金额' },
} as const satisfies Record<string, Text>;

export class SheetNotes {
  readonly #rows = new Map<string, RowList>();
  readonly #hiddenColumns = new Set<number>();

  add(note: keyof typeof ROW_NOTES, row: SheetRow): void {
    if (!this.#rows.has(note)) this.#rows.set(note, new RowList());
    this.#rows.get(note)!.add(row);
  }

  /** Empty columns do not count: some sheets hide all columns beside their table. */
  addHidden(row: SheetRow): void {
    if (row.isHidden) this.add('hidden', row);
    if (!row.hiddenColumns?.size) return;
    for (const [at, cell] of row.cells.entries())
      if (cell !== null && row.hiddenColumns.has(at)) this.#hiddenColumns.add(at);
  }

  /** @param placeOf adds the name of the sheet */
  list(placeOf: (rows: Text) => Text): Text[] {
    const noteOf = ({ en, zh }: Text, place: Text) => ({
      en: `${en}: ${placeOf(place).en}.`,
      zh: `${zh}：${placeOf(place).zh}。`,
    });
    const notes = Object.entries(ROW_NOTES).flatMap(([note, text]) => {
      const rows = this.#rows.get(note);
      return rows === undefined ? [] : [noteOf(text, rows.text())];
    });
    const letters = [...this.#hiddenColumns].sort((one, other) => one - other).map(columnLetters);
    if (letters.length === 0) return notes;
    const columns = {
      en: `${letters.length === 1 ? 'column' : 'columns'} ${letters.join(', ')}`,
      zh: `第 ${letters.join('、')} 列`,
    };
    return [
      ...notes,
      noteOf({ en: 'Hidden columns count like visible ones', zh: '隐藏的列与可见的列同样处理' }, columns),
    ];
  }
}

/** Names the first few of some rows. */
class RowList {
  count = 0;
  readonly #first: number[] = [];

  add({ rowNo }: SheetRow): void {
    if (this.count++ < 10) this.#first.push(rowNo);
  }

  text(): Text {
    const others = andOthers(this.count, this.#first.length, '行');
    return {
      en: `${this.count === 1 ? 'row' : 'rows'} ${this.#first.join(', ')}${others.en}`,
      zh: `第 ${this.#first.join('、')} 行${others.zh}`,
    };
  }
}
