/** Today's code checks the files of `uploads.ts`, and its receipts are compared with the recorded ones of each release. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../../src/cli/folders.ts';
import { getStack } from '../../support/run/servers.ts';
import { folderOf } from '../releases.ts';
import { collectReceipts } from './collect.ts';
import { findDifferences, readExplainedDifferences } from './differences.ts';
import { parseReceipts, RECEIPTS, type Receipts } from './receipts-file.ts';
import { listUploads } from './uploads.ts';

/** The releases 0.4.0 to 0.6.0. */
const COMMITS = ['7dbc01f1', '4d4edf3c', '412f6cd4'];

const readReceipts = (commit: string) =>
  parseReceipts(readFileSync(join(folderOf(commit), RECEIPTS), 'utf8'));

describe('releases: the receipts of imports', function () {
  this.timeout(1_200_000);
  let present: Receipts;
  before(async () => {
    present = await collectReceipts(PROJECT_FOLDER, getStack());
  });

  for (const commit of COMMITS)
    it(`IMP-28 each file gets the receipts of the release ${commit}, unless a reason is listed`, () => {
      const recorded = new Map(COMMITS.map((one) => [one, readReceipts(one)]));
      const unrecorded = listUploads().flatMap(({ name }) => (recorded.get(commit)!.has(name) ? [] : name));
      expect(unrecorded, `run: npx node test/releases/receipts/record.ts ${commit}`).to.deep.equal([]);

      const found = findDifferences(commit, recorded, present);
      const explained = readExplainedDifferences().filter((line) => line.startsWith(commit));
      const unexplained = found.filter((line) => !explained.includes(line));
      if (unexplained.length > 0)
        expect.fail(`Repair these, or give their reason in differences.txt:\n${unexplained.join('\n')}`);
      const outdated = explained.filter((line) => !found.includes(line));
      expect(outdated, 'listed in differences.txt, but no longer different').to.deep.equal([]);
    });
});
