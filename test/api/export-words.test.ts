/**
 * CON-3: exported lists contain words instead of codes, in both languages. The lists are taken from the declared
 * routes.
 */

import { expect } from 'chai';
import type { z } from 'zod';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import { readCycle } from '../../src/actions/stations/import/mapping-rows.ts';
import { readCell, wordsOf } from '../../src/api/cells.ts';
import { ROUTES } from '../../src/api/routes.ts';
import { OPERATION_WORDS } from '../../src/domain/audit/operation-words.ts';
import { PARTNERS_CYCLE_WORD, PAYMENT_CYCLE_WORDS } from '../../src/domain/ledger/term-words.ts';
import { LOCK_RELEASE_REASONS } from '../../src/domain/payments/locks/lock-release.ts';
import { REFUSAL_REASONS } from '../../src/domain/pushes/refusal.ts';
import { STAGES } from '../../src/domain/tasks/stage.ts';
import { LANGUAGES } from '../../src/domain/text.ts';
import { HeadingMatcher } from '../../src/files/headings.ts';
import { exportedRoutes, findAnswer } from '../support/api/declared-routes.ts';

/** The codes in fields for which the API's schema allows any text. */
const CODES_IN_TEXTS: Readonly<Record<string, readonly string[]>> = {
  auditStatus: ['PENDING', 'APPROVED', 'REJECTED'],
  'push-rows.reason': REFUSAL_REASONS,
  releaseReason: LOCK_RELEASE_REASONS,
  stage: STAGES,
};

describe('control: words in exports', () => {
  const routes = exportedRoutes(ROUTES);

  it('all lists that can be downloaded are found', () => {
    expect(routes.length).to.be.greaterThan(14);
  });

  it('CON-3 a cell has the word of the console, and a text that a person wrote stays as it is', () => {
    expect(readCell({ partnerQueryStatus: 'VERIFIED' }, 'partnerQueryStatus', 'zh')).to.equal('已核对');
    expect(readCell({ action: 'PAYMENT_AUDIT_RESULT' }, 'action', 'en')).to.equal(
      OPERATION_WORDS.PAYMENT_AUDIT_RESULT.en,
    );
    expect(readCell({ reason: '已校核，请重推' }, 'reason', 'zh')).to.equal('已校核，请重推');
  });

  it('CON-3 an import reads each exported payment cycle, also in the words of older files', () => {
    const { words } = new Map(routes).get('/station-mappings')!;
    for (const paymentCycle of Object.keys(PAYMENT_CYCLE_WORDS))
      for (const language of LANGUAGES)
        expect(readCycle(String(readCell({ paymentCycle }, 'paymentCycle', language, words)))).to.equal(
          paymentCycle,
        );
    for (const [cell, cycle] of Object.entries({
      'Each month for the last': 'LAST_MONTH',
      'After each quarter': 'LAST_QUARTER',
      'Each quarter in advance': 'QUARTER_AHEAD',
      'After each year': 'LAST_YEAR',
      'Up to our newest bill': 'LAST_BILL',
      'As the partner': 'PARTNER',
      [PARTNERS_CYCLE_WORD.en]: 'PARTNER',
    }))
      expect(readCycle(cell), cell).to.equal(cycle);
  });

  it('CON-3 each import reads the exported headings of our station like those of older files', () => {
    const { columns } = new Map(routes).get('/own-stations')!;
    for (const [field, older] of Object.entries({
      platformStationNo: '平台站号',
      platformStationId: '平台电站编号',
      platformStationName: '平台电站名称',
    })) {
      const { heading } = columns.find((one) => one.field === field)!;
      expect(new HeadingMatcher(KINDS.stations.columns).findKnown(heading.zh)).to.equal(field);
      for (const [kind, { columns: read }] of Object.entries(KINDS)) {
        const matcher = new HeadingMatcher(read);
        expect(matcher.findKnown(heading.zh), `${kind} ${field}`).to.equal(matcher.findKnown(older));
      }
    }
  });

  for (const [path, list] of routes) {
    const name = list.name.en;
    it(`CON-3 /${name} has a text in each language for every code`, () => {
      const answer = findAnswer('GET', path)!;
      for (const { field: column } of list.columns) {
        const codes = [
          ...codesOf(answer, ['items', '0', ...column.split('.')]),
          ...(CODES_IN_TEXTS[column] ?? CODES_IN_TEXTS[`${name}.${column}`] ?? []),
        ];
        const words = wordsOf(column, list.words);
        // The English text must begin like a word, not like a code in capitals.
        for (const code of codes) {
          expect(words?.[code]?.en, `${column} ${code}`).to.match(/^[A-Z][a-z]|^[a-z]/);
          expect(words?.[code]?.zh, `${column} ${code}`).to.match(/\p{Script=Han}/u);
        }
      }
    });
  }
});

/** Returns the closed set of codes at this path of an answer, or an empty list if the schema allows any text. */
function codesOf(schema: z.ZodType, path: readonly string[]): readonly string[] {
  // `def` is Zod's description of a schema. Wrappers such as `nullable` have an `innerType`.
  const { def } = schema as unknown as { def: Record<string, unknown> & { type: string } };
  if ('innerType' in def) return codesOf(def.innerType as z.ZodType, path);
  if (def.type === 'union') return (def.options as z.ZodType[]).flatMap((option) => codesOf(option, path));
  const [step, ...rest] = path;
  if (step === undefined && def.type === 'literal')
    return (def.values as unknown[]).filter((value) => typeof value === 'string');
  if (step === undefined && def.type === 'array') return codesOf(def.element as z.ZodType, path);
  if (step === undefined) return def.type === 'enum' ? Object.keys(def.entries as object) : [];
  const next =
    def.type === 'array' ? def.element : (def.shape as Record<string, unknown> | undefined)?.[step];
  expect(next, `${path.join('.')} is in the answer`).to.not.equal(undefined);
  return codesOf(next as z.ZodType, rest);
}
