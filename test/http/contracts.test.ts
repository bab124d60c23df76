/** The published contracts change only together with their copies in `test/contracts/`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { CONTRACTS, CONTRACTS_FOLDER } from '../../bin/generate/contracts.ts';

describe('the published contracts', () => {
  for (const [name, textOf] of Object.entries(CONTRACTS)) {
    it(`ING-10 test/contracts/${name} is what the server publishes`, () => {
      expect(textOf(), 'if the change is intended, run `npm run generate`').to.equal(
        readFileSync(join(CONTRACTS_FOLDER, name), 'utf8'),
      );
    });
  }
});
