/** The sample ledgers, uploaded with preset answers. All data in these folders is invented. */
import { readFileSync } from 'node:fs';
import { RENTS } from './ledger-rents.ts';
import { openSampleCases, type SampleCase, type SampleCases } from './sample-cases.ts';

const expectedIn = (folder: string) =>
  JSON.parse(readFileSync(new URL(`${folder}/expected.json`, import.meta.url), 'utf8'));
const LEDGERS = {
  before: {
    company: { name: '白杨坡新能源有限公司', accountNo: '41050166000000004418' },
    billFromMonth: '2026-01',
  },
  files: {
    ...Object.fromEntries(
      Object.entries(RENTS).map(([name, rents]) => [`stations/${name}`, { right: [{ rents }] }]),
    ),
    'stations/price-left-empty.xlsx': { right: [{ asks: ['no rent'] }] },
    'stations/digits-in-second-heading-row.xlsx': { right: [{ stations: ['BY191'] }] },
    'paying-accounts/closed-account-first.xlsx': { right: [{ asks: ['销户'] }] },
    'bank-lines/balance-brought-forward.csv': { right: [{ amounts: ['-418.20', '3.12'] }] },
  },
};

for (const [folder, expected] of [
  ['households', expectedIn('households')],
  ['reviews', expectedIn('reviews')],
  ['ledgers', LEDGERS],
])
  describe(`imports: the samples in ${folder}/`, () => {
    let cases: SampleCases;
    before(async () => {
      cases = await openSampleCases(folder, expected.before);
    });
    after(() => cases.close());

    for (const [path, sample] of Object.entries<SampleCase>(expected.files))
      it(`IMP-27 ${path} gives what its writer meant, or a question`, () => cases.expectRight(path, sample));
  });
