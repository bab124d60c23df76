/** Selects the bills of a partner while a question waits for every second roof, and counts the rows that the database reads. */
import { expect } from 'chai';
import { inSteps } from '../../src/domain/in-steps.ts';
import { insertDifferences } from '../../src/store/imports/differences.ts';
import { reopenReplaced, settleDifferences } from '../../src/store/imports/waiting-differences.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { noteFigure } from '../support/run/figures.ts';
import { sizeOf } from '../support/run/full-run.ts';
import {
  ask,
  makePayableRoofs,
  openPayments,
  openSession,
  type Payments,
} from '../support/worlds/payments.ts';

const QUESTIONS = sizeOf({ short: 200, full: 5_000 });
const ROUNDS = sizeOf({ short: 1, full: 3 });
/** The question, the index entry after it, and the station's name, mappings and events, each time that a bill is judged. */
const ROWS_PER_QUESTION_MAX = 40;
const [IMPORT_ID, LATER_IMPORT_ID] = ['1', '2'];

describe('growth: rows read for open questions', function () {
  this.timeout(sizeOf({ short: 300_000, full: 1_800_000 }));
  let world: Payments;
  before(async () => {
    world = await openPayments({ combineStages: true });
  });
  after(() => world.close());

  it('RUN-35 IMP-65 a selection looks up the questions of each roof, and searches none', async () => {
    const { store } = world;
    const roofs = await makePayableRoofs(world, { stations: 2 * QUESTIONS, withoutOurBills: true });
    const lines = roofs.bills.slice(0, QUESTIONS).map(({ platformStationId }, at) => ({
      ...{ importId: IMPORT_ID, lineNo: at + 1, rowNo: at + 2, platformStationId, stationNo: '', code: null },
      ...{
        question: 'OTHER_OWNER',
        field: 'householdName',
        valueDigest: null,
        shown: null,
        answer: null,
        isRemembered: 0,
      },
    }));
    for (const step of inSteps(lines, 500)) await insertDifferences(store, IMPORT_ID, step);

    async function select(bills: number) {
      const { id } = await openSession(world, roofs);
      const [rowsBefore, startMs] = [await countRowsRead(store), performance.now()];
      await ask(world, `/payment-sessions/${id}/bills`, {});
      const cost = {
        ms: Math.round(performance.now() - startMs),
        rows: (await countRowsRead(store)) - rowsBefore,
      };
      expect((await world.plane.ask('GET', `/payment-sessions/${id}`)).body.selection.chosen).to.equal(bills);
      await ask(world, `/payment-sessions/${id}/cancel`, {});
      return cost;
    }

    for (let round = 1; round <= ROUNDS; round++) {
      await settleDifferences(store, LATER_IMPORT_ID, lines);
      const without = await select(2 * QUESTIONS);
      await reopenReplaced(store, LATER_IMPORT_ID);
      const waiting = await select(QUESTIONS);
      noteFigure(
        `selection among ${2 * QUESTIONS} bills, without and with ${QUESTIONS} waiting questions, round ${round}`,
        `${without.ms} and ${waiting.ms} ms, ${without.rows} and ${waiting.rows} rows read`,
      );
      expect(waiting.rows).to.be.below(without.rows + ROWS_PER_QUESTION_MAX * QUESTIONS);
    }
  });
});
