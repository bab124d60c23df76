/** Files of mappings as people save them. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import type { TestStore } from '../support/database/database.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';
import { makePartner } from '../support/rows/factory.ts';

const SAMPLES = new URL('../files/samples/', import.meta.url);
const expected = JSON.parse(readFileSync(new URL('expected.json', SAMPLES), 'utf8'));

describe('stations: sample files of mappings', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let imports: ReturnType<typeof importsOn>;
  let partnerOrgId: string;

  before(async () => {
    testStore = await openToyStore();
    const { engine } = makeEngine(testStore.store);
    plane = await startControlPlane({ engine });
    imports = importsOn(plane, engine);
    ({ partnerOrgId } = await makePartner(testStore.store));
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  for (const file of Object.keys(expected.files).filter((name) => name.startsWith('mappings/'))) {
    it(`CON-42 ${file} gives the mappings of the clean file`, async () => {
      // The first of the right results is the best one.
      expect(expected.files[file].right[0]).to.deep.equal({ rows: 'clean' });
      const checked = await imports.check(
        `kind=mappings&partner=${partnerOrgId}`,
        readFileSync(new URL(file, SAMPLES)),
      );
      expect(checked.rows, checked.refusal?.message).to.deep.equal({
        CREATED: 3,
        CHANGED: 0,
        UNCHANGED: 0,
        REFUSED: 0,
      });
      const rows = (await imports.rowsOf(checked.id)).map((row) => ({
        partnerStationNo: row.partnerStationNo,
        ...Object.fromEntries(Object.entries(row.changes!).map(([name, change]) => [name, change![1]])),
      }));
      expect(rows).to.deep.equal(expected.clean.mappings);
    });
  }
});
