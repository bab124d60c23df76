/**
 * After a backup is restored, the database has forgotten its newest ids. `findIdAboveAll` chooses where ids continue:
 * at installation × 10^15 plus the microseconds since 2026. It returns null if that is not possible. `clocksMs` has the
 * times of the database and of the process. The later one counts, unless it is more than 366 days ahead; times before
 * 2026 are ignored.
 */
import { expect } from 'chai';
import { baseOfInstallation, findIdAboveAll, type KnownIds } from '../../src/domain/id-range.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const NOW_MS = Date.UTC(2027, 2, 1);
const YEAR_MS = 365 * DAY_MS;

/** An id of installation 0, whose highest id is 84, unless a test says otherwise. */
const idAt = (known: Partial<KnownIds>) =>
  findIdAboveAll({ installation: 0, highestIds: [84n], clocksMs: [NOW_MS, NOW_MS], ...known });

describe('domain: ids after a restore', () => {
  it('IDS-1 after a later restore, ids continue above all assigned ones, as long as no table gets a million rows a second', () => {
    const first = idAt({})!;
    const assigned = 1_000_000n * 3_600n;
    const second = idAt({ clocksMs: [NOW_MS + HOUR_MS, NOW_MS + HOUR_MS] })!;
    expect(second >= first + assigned).to.equal(true);
  });

  const clocks: [what: string, clocksMs: number[], trustedMs: number][] = [
    ['a database clock that is behind', [NOW_MS - DAY_MS, NOW_MS], NOW_MS],
    ['a process clock that is behind', [NOW_MS, NOW_MS - DAY_MS], NOW_MS],
    ['a clock that was never set', [0, NOW_MS], NOW_MS],
    ['a database clock that is 70 years ahead', [NOW_MS + 70 * YEAR_MS, NOW_MS], NOW_MS],
  ];
  for (const [what, clocksMs, trustedMs] of clocks) {
    it(`IDS-1 ${what} is not used`, () => {
      expect(idAt({ clocksMs })).to.equal(idAt({ clocksMs: [trustedMs] }));
    });
  }

  it('IDS-1 if a clock was set back, new ids are still higher than existing ones', () => {
    const highest = idAt({})!;
    const past = NOW_MS - DAY_MS;
    expect(idAt({ highestIds: [84n, highest], clocksMs: [past, past] })! > highest).to.equal(true);
  });

  it('IDS-1 without any valid clock no id is assigned', () => {
    expect(idAt({ clocksMs: [0, 0] })).to.equal(null);
    expect(idAt({ clocksMs: [NOW_MS + 70 * YEAR_MS] })).to.equal(null);
  });

  it('IDS-2 an id begins with the number of its installation, even if the tables contain ids of others', () => {
    const foreign = baseOfInstallation(8) + 5n;
    const ids = [0, 7, 999].map((installation) => idAt({ installation, highestIds: [foreign] })!);
    expect(ids.map((id) => id / 10n ** 15n)).to.deep.equal([0n, 7n, 999n]);
    expect(ids[2]! < 2n ** 63n, 'fits a signed BIGINT').to.equal(true);
  });

  it('IDS-1 ids continue at the microseconds since 2026, by the later of two clocks that are up to 366 days apart', () => {
    const startMs = Date.UTC(2026, 0, 1);
    const idAfter = (...sinceMs: number[]) =>
      idAt({ highestIds: [], clocksMs: sinceMs.map((ms) => startMs + ms) });
    expect([idAfter(-1), idAfter(0), idAfter(2.5)]).to.deep.equal([null, 0n, 2_000n]);
    expect(idAfter(0, 366 * DAY_MS)).to.equal(BigInt(366 * DAY_MS * 1_000));
    expect(idAfter(0, 366 * DAY_MS + 1)).to.equal(0n);
  });

  it('IDS-1 ten billion ids are skipped above a known id that the clock has not passed', () => {
    const id = idAt({})!;
    expect(idAt({ highestIds: [id - 1n] })).to.equal(id);
    expect(idAt({ highestIds: [id, 84n] })).to.equal(id + 10n ** 10n);
  });

  it('IDS-1 IDS-2 the range ends exactly where that of the next installation begins', () => {
    const end = baseOfInstallation(8);
    const above = (id: bigint) => idAt({ installation: 7, highestIds: [id] });
    expect(above(end - 10n ** 10n - 1n)).to.equal(end - 1n);
    expect([above(end - 10n ** 10n), above(end - 1n)]).to.deep.equal([null, null]);
    // `end` belongs to installation 8, so it is ignored.
    expect(above(end)).to.equal(above(0n));
  });
});
