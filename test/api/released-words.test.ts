/**
 * CON-3: programs read exported files, so the words in their cells do not change with the console's words.
 * `released-words.txt` (Chinese) and `released-words.en.txt` record them, one column a line. These files are not
 * generated: add to them, but change nothing in them.
 */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { readCycle } from '../../src/actions/stations/import/mapping-rows.ts';
import { readCell } from '../../src/api/cells.ts';
import { releasedWord } from '../../src/api/released/words.ts';
import { PARTNERS_CYCLE_WORD, PAYMENT_CYCLE_WORDS } from '../../src/domain/ledger/term-words.ts';
import { CONCERN_WORDS } from '../../src/domain/payments/audit/concern-words.ts';
import { REASON_AGAINST_WORDS } from '../../src/domain/payments/payment-words.ts';
import type { Language } from '../../src/domain/text.ts';
import type { Words } from '../../src/domain/words.ts';
import { exportedRoutes } from '../support/api/declared-routes.ts';

const RECORDINGS = [
  ['Chinese', 'zh', 'released-words.txt'],
  ['English', 'en', 'released-words.en.txt'],
] as const;
const LISTS = new Map(exportedRoutes());
/** The words that make up the column `concernsText`. */
const CONCERN_PARTS: Readonly<Record<string, Words>> = {
  reason: CONCERN_WORDS,
  obstacle: REASON_AGAINST_WORDS,
};

function cellOf(list: string, column: string, code: string, language: Language) {
  if (list === 'audit') return readCell({ before: null, after: { [column]: code } }, 'after', language);
  if (list === 'concerns') return releasedWord(CONCERN_PARTS[column]![code]!, language);
  const item = column.split('.').reduceRight<unknown>((value, name) => ({ [name]: value }), code);
  return readCell(item as object, column, language, LISTS.get(list)!.words);
}

describe('control: released words in exports', () => {
  for (const [name, language, file] of RECORDINGS)
    it(`CON-3 each code is exported with its released ${name} word`, () => {
      const lines = readFileSync(new URL(file, import.meta.url), 'utf8').trim();
      const changed = lines.split('\n').flatMap((line) => {
        const [list, column, ...cells] = line.split(' | ') as [string, string, ...string[]];
        return cells.flatMap((cell) => {
          const code = cell.split('=')[0]!;
          const now = `${code}=${cellOf(list, column, code, language)}`;
          return now === cell ? [] : [`${list} ${column}: ${cell} → ${now}`];
        });
      });
      expect(changed).to.deep.equal([]);
    });

  it('CON-3 an import reads a payment cycle in its released wording and in the console’s wording', () => {
    for (const [code, word] of Object.entries(PAYMENT_CYCLE_WORDS))
      expect([releasedWord(word, 'en'), word.en].map(readCycle)).to.deep.equal([code, code]);
    expect(['As the partner', PARTNERS_CYCLE_WORD.en].map(readCycle)).to.deep.equal([null, null]);
  });

  it('CON-3 a text that a person wrote is exported as it is', () => {
    const text = '已核对，请重新报送';
    expect(readCell({ reason: text }, 'reason', 'zh')).to.equal(text);
    expect(cellOf('audit', 'partnerQueryStatus', text, 'zh')).to.equal(`校核: ${text}`);
  });
});
