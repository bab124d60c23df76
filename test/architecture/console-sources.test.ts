/** Rules that hold on every page of the console. They are checked in its sources, so that no page is left out. */

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import ts from '@typescript/typescript6';
import { expect } from 'chai';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import { ROUTES } from '../../src/api/routes.ts';

const FOLDER = join(import.meta.dirname, '../../console/src');
// A computed path keeps the console, which has settings of its own, out of the server's type check.
const { needsReason } = await import(join(FOLDER, 'imports/preview.ts'));
const sources = globSync('**/*.{ts,tsx}', { cwd: FOLDER })
  .filter((file) => !file.startsWith('api/'))
  .map((file) => ({ file, text: readFileSync(join(FOLDER, file), 'utf8') }));

/** The operations of the API that change something and are named in this code. */
const changesIn = (code: string) =>
  ROUTES.filter(
    ({ address, id }) => !address.startsWith('GET') && new RegExp(`(?<![.\\w])${id}\\b`).test(code),
  );

const BUTTON = /<(Action|Confirm)Button\b/;

/** Each button that makes a change, with the source text of its attributes. */
function listButtons() {
  const buttons: { file: string; attributes: Record<string, string | undefined> }[] = [];
  for (const { file, text } of sources.filter((source) => BUTTON.test(source.text))) {
    const visit = (node: ts.Node): void => {
      if (ts.isJsxOpeningLikeElement(node) && BUTTON.test(`<${node.tagName.getText()}`)) {
        const entries = node.attributes.properties
          .filter(ts.isJsxAttribute)
          .map(({ name, initializer }) => [name.getText(), initializer?.getText()]);
        buttons.push({ file, attributes: Object.fromEntries(entries) });
      }
      ts.forEachChild(node, visit);
    };
    visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true));
  }
  return buttons;
}

/** Computes the value of an attribute from its source text, `"…"` or `{…}`, with these variables. */
const evaluate = (attribute: string | undefined, variables: object): unknown =>
  runInNewContext(`(${attribute?.replace(/^\{(.*)\}$/s, '$1')})`, { ...variables });

describe('architecture: the sources of the console', () => {
  it('USR-4 USR-5 a page shows its buttons to the roles that its operations need', () => {
    const withButtons = sources.filter(({ text }) => BUTTON.test(text) && changesIn(text).length > 0);
    expect(withButtons).to.have.length.above(15);
    for (const { file, text } of withButtons) {
      // The role of an import depends on its kind, and the API names it.
      if (changesIn(text).every(({ orRoles }) => orRoles?.includes('operator'))) {
        const buttons = listButtons().filter((button) => button.file === file);
        expect(buttons, file).to.not.have.length(0);
        for (const { attributes } of buttons)
          for (const kind of Object.values(KINDS))
            expect(evaluate(attributes.role, { kind }), `${file}, ${kind.name}`).to.equal(kind.role);
        continue;
      }
      const shownTo = text.match(/(?<=role="|role: '|useHasRole\(')(viewer|clerk|operator|admin)/g);
      expect(new Set(shownTo), file).to.deep.equal(new Set(changesIn(text).map(({ role }) => role)));
    }
  });

  it('USR-9 CON-41 a dialog requires a reason if the API does, and for terms and revoked keys', () => {
    const buttons = listButtons();
    const groups = {
      'required by the API': buttons.filter(({ attributes }) =>
        changesIn(attributes.run!).some(({ needsReason }) => needsReason),
      ),
      terms: buttons.filter(({ file }) => ['partners/terms.tsx', 'partners/change-flow.tsx'].includes(file)),
      'revoked keys': buttons.filter(({ attributes }) => /\brevokeCredential\b/.test(attributes.run!)),
    };
    expect(new Set(Object.values(groups).flat()).size).to.be.at.least(10);
    for (const [name, group] of Object.entries(groups)) {
      expect(group, name).to.not.have.length(0);
      for (const { file, attributes } of group)
        expect(evaluate(attributes.reason, {}), file).to.equal('required');
    }
  });

  it('CON-42 IMP-13 UND-1 the button that starts an import requires a reason if its kind needs one, for consequences, and for an undo', () => {
    const starting = listButtons().filter(({ attributes }) => /\bstart\w*Import\b/.test(attributes.run!));
    expect(starting).to.not.have.length(0);
    for (const { file, attributes } of starting)
      for (const kind of Object.values(KINDS))
        for (const [rows, isNeeded, consequences = []] of [
          [{ CREATED: 1, CHANGED: 0 }, kind.needsReason],
          [{ CREATED: 0, CHANGED: 1 }, kind.needsReason || kind.needsReasonToChange],
          [{ CREATED: 1, CHANGED: 0 }, true, ['VERDICTS_END']],
        ] as const)
          expect(
            evaluate(attributes.reason, { kind, rows, one: { consequences, rows }, needsReason }),
            `${file}, ${kind.name}, ${rows.CHANGED} changed`,
          ).to.equal(isNeeded || file.includes('/undo/') ? 'required' : 'none');
    expect(KINDS.mappings.needsReason).to.equal(true);
  });

  it('CON-12 no page uses the date or the time zone of the browser', () => {
    const browserTime =
      /dayjs\(\)(?!\.tz)|new Date\(\)|\.toLocale(Date|Time)String|\.get(FullYear|Month|Date)\(/;
    expect(sources.filter(({ text }) => browserTime.test(text)).map(({ file }) => file)).to.deep.equal([]);
  });

  it('the console and the sign-in pages use no colour function that Chrome 109 lacks', () => {
    const files = globSync(['**/*.{css,tsx}', '../../src/control/**/*.ts'], { cwd: FOLDER });
    const newer = /\b(color-mix|light-dark|oklch|oklab)\(/;
    expect(files).to.include('../../src/control/sign-in/page.ts');
    expect(files.filter((file) => newer.test(readFileSync(join(FOLDER, file), 'utf8')))).to.deep.equal([]);
  });
});
