/** Checks the files of `uploads.ts`, and compares their receipts with the recorded ones. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { getStack } from '../../support/run/servers.ts';
import { collectReceipts } from './collect.ts';
import { parseReceipts, RECEIPTS, type Receipts } from './receipts-file.ts';

const ADVICE = 'If the change is intended, run: node test/imports/receipts/record.ts';

describe('imports: the receipts of the sample files', function () {
  this.timeout(1_200_000);

  it('IMP-2 each file gets its recorded receipts, questions and warnings', async () => {
    const recorded = parseReceipts(readFileSync(RECEIPTS, 'utf8'));
    const present = await collectReceipts(getStack());
    const changed = [...new Set([...recorded.keys(), ...present.keys()])].filter(
      (name) => recorded.get(name)?.join('\n') !== present.get(name)?.join('\n'),
    );
    const changedIn = (receipts: Receipts) =>
      Object.fromEntries(changed.map((name) => [name, receipts.get(name)]));
    expect(changedIn(present), ADVICE).to.deep.equal(changedIn(recorded));
  });
});
