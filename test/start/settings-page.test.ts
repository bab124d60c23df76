import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { DEFAULTS_ELSEWHERE, renderSettingsPage, SETTINGS_PAGE } from '../../bin/generate/settings-page.ts';
import { environmentSchema } from '../../config/settings.ts';

function inWords(name: string, value: number): string {
  if (name.endsWith('_MS')) return `${value / 60_000} minutes`;
  if (name.endsWith('_DAYS')) return `${value} days`;
  return name.includes('_BYTES_') ? `${value / 2 ** 20} MiB` : `${value.toLocaleString('en')} `;
}

describe('docs/operations/settings.md', () => {
  it('RUN-3 the page has every setting with its meaning', () => {
    const page = renderSettingsPage();
    for (const [name, { description }] of Object.entries(environmentSchema.shape)) {
      expect(description, `${name} needs .describe(…) as its last call`).to.be.a('string');
      expect(page).to.contain(`\n| \`${name}\` |`);
    }
  });

  it("RUN-3 the partners' pages have the defaults for which it links to them", () => {
    for (const [name, link] of Object.entries(DEFAULTS_ELSEWHERE)) {
      const value = Number(
        environmentSchema.shape[name as keyof typeof environmentSchema.shape].parse(undefined),
      );
      const page = readFileSync(join(SETTINGS_PAGE, '..', link.split('#')[0]!), 'utf8');
      expect(page, name).to.contain(` ${inWords(name, value)}`);
    }
  });

  it('RUN-3 the page is up to date', () => {
    expect(readFileSync(SETTINGS_PAGE, 'utf8'), 'run "npm run generate"').to.equal(renderSettingsPage());
  });
});
