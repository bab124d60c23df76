/** Every filter by time or month answers at the ends of the calendar. */
import { expect } from 'chai';
import type { Route } from '../../src/api/route.ts';
import { ROUTES } from '../../src/api/routes.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';

describe('control: filters by time', () => {
  let testStore: TestStore;
  let plane: ControlPlane;

  before(async () => {
    testStore = await openToyStore();
    plane = await startControlPlane({ engine: makeEngine(testStore.store).engine });
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  /** The beginning of a request for each filter that takes values such as `example`, and no arbitrary text. */
  function filtersTaking(example: string): string[] {
    const found = (ROUTES as readonly Route[]).flatMap(({ address, filters = {} }) =>
      Object.entries(filters)
        .filter(([, schema]) => schema.safeParse(example).success && !schema.safeParse('x').success)
        .map(([name]) => `${address.slice('GET '.length).replace(/\{\w+\}/g, '1')}?${name}=`)
        .filter(() => address.startsWith('GET ')),
    );
    expect(found).not.to.deep.equal([]);
    return found;
  }
  const statusOf = async (start: string, value: string) =>
    (await plane.ask('GET', start + encodeURIComponent(value))).status;

  it('ENG-4 a time outside the years 1 to 9999 is refused, and the first and last one are accepted', async () => {
    for (const start of filtersTaking('2026-11-12T02:30:00Z')) {
      for (const time of ['9999-12-31T23:59:59-23:00', '0000-01-01T00:00:00+23:00', '0000-06-01T00:00:00Z'])
        expect(await statusOf(start, time), start + time).to.equal(400);
      for (const time of ['9999-12-31T23:59:59.9999Z', '0001-01-01T00:00:00Z'])
        expect(await statusOf(start, time), start + time).to.be.oneOf([200, 404]);
    }
  });

  it('ENG-4 the first and the last month cause no server error', async () => {
    for (const start of filtersTaking('2026-11'))
      for (const month of ['0000-01', '9999-12'])
        expect(await statusOf(start, month), start + month).to.be.below(500);
  });
});
