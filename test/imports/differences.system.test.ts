/** The import machine's side of a review. A small kind asks the questions, so that no rule of the ledger is involved. */

import { expect } from 'chai';
import { absentRow } from '../../src/actions/imports/absent-row.ts';
import type { StepwiseKind } from '../../src/actions/imports/import-kind.ts';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import type { DoubtFinder } from '../../src/actions/imports/screened-kind.ts';
import { screened } from '../../src/actions/imports/screened-kind.ts';
import { MISSING_ROOF, OUT_OF_DATE } from '../../src/domain/imports/difference.ts';
import { option, refusalOfDoubts } from '../../src/domain/imports/doubt.ts';
import type { Answers, Question } from '../../src/domain/imports/question.ts';
import { itemOf } from '../../src/domain/imports/question-items.ts';
import { sameText } from '../../src/domain/text.ts';
import { PropStation } from '../../src/store/entities/partner.ts';
import { findImport } from '../../src/store/imports/imports.ts';
import { countWaitingByImport } from '../../src/store/imports/waiting-differences.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import { allRows } from '../files/read-files.ts';
import { decideOrder, sendDecision } from '../support/api/approval.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { TEST_KEYS } from '../support/rows/payees.ts';
import { openPayments, type Payments, ask as post, submitAll } from '../support/worlds/payments.ts';
import { AUGUST, openOffice } from './office.ts';

const station = alias(PropStation);
const text = sameText('Which is right?');
const TAKE = option('take', 'Take', '导入');
const NAME: Question = {
  code: 'NAME',
  text,
  isRowByRow: true,
  options: [TAKE, { ...option('sale', 'Sold', '过户'), takes: 'month' }, OUT_OF_DATE],
};
const GONE: Question = {
  code: 'GONE',
  text,
  options: [{ ...option('end', 'Ended', '解约'), takes: 'date' }, OUT_OF_DATE],
};
const REMARK: Question = { code: 'REMARK', text, options: [TAKE, option('skip', 'Leave out', '不导入')] };

const remarks: DoubtFinder = async () => async (rows) =>
  rows.map(({ written: [, , cell] }) =>
    cell ? [{ question: REMARK, finding: text, item: itemOf('情况', cell) }] : [],
  );

/** Asks about other names and missing roofs among the stations with this prefix, and only notes what it would write. */
function askingKind(prefix: string, written: unknown[]) {
  const { name, role, needs, columns } = KINDS.stations;
  let inFile: unknown[] = [];
  const noteRoofs: DoubtFinder = async (_store, _partnerOrgId, table) => {
    inFile = (await allRows(table)).map(({ cells }) => cells.platformStationNo);
    return async () => [];
  };
  const kind: StepwiseKind = {
    ...{ name, role, needs, columns },
    async *check(store, { ask }, table) {
      const roofs = await store.many(
        sql`SELECT ${pick(station, 'id', 'stationNo', 'householdName')} FROM ${station} WHERE ${station.stationNo} LIKE ${`${prefix}%`}`,
      );
      const askAbout = async (
        question: Question,
        roof: (typeof roofs)[number],
        after: string | null,
        rowNo: number | null,
      ) => {
        const field = rowNo === null ? MISSING_ROOF : 'householdName';
        const options = { sale: { earliest: '2024-02' }, end: { suggested: '2024-08-31' } };
        const difference = {
          ...roof,
          stationId: roof.id,
          field,
          before: roof.householdName,
          after,
          effect: '100.10',
          options,
        };
        const about = rowNo === null ? 'absent roof' : { rowNo, cells: {} };
        const doubts = await ask([{ question, finding: sameText(roof.stationNo), difference, about }]);
        const { answer, when = '' } = doubts[0]!;
        if (answer === null) return { outcome: 'REFUSED', refusal: refusalOfDoubts(doubts)! } as const;
        if (answer === OUT_OF_DATE.value) return { outcome: 'UNCHANGED' } as const;
        return { outcome: 'CHANGED', request: [roof.householdName, answer, when] } as const;
      };
      for (const row of await allRows(table)) {
        const { platformStationNo, householdName = null } = row.cells;
        const roof = roofs.find(({ stationNo }) => stationNo === platformStationNo)!;
        const isSame = householdName === null || householdName === roof.householdName;
        yield [
          {
            row,
            verdict: isSame ? { outcome: 'UNCHANGED' } : await askAbout(NAME, roof, householdName, row.rowNo),
          },
        ];
      }
      for (const roof of roofs.filter(({ stationNo }) => !inFile.includes(stationNo))) {
        const verdict = await askAbout(GONE, roof, null, null);
        if (verdict.outcome === 'CHANGED')
          yield [{ row: absentRow(columns, { platformStationNo: roof.stationNo }), verdict }];
      }
    },
    async write(_tx, _context, requests) {
      written.push(...requests.map((request) => (request as string[]).join(' ').trim()));
      return requests.map(() => ({ outcome: 'CHANGED' }));
    },
  };
  return screened(kind, [noteRoofs, remarks]);
}

describe('imports: differences and their answers', () => {
  const { stations: realKind } = KINDS;
  let world: Payments;
  let office: Awaited<ReturnType<typeof openOffice>>;
  let written: unknown[];
  before(async () => {
    world = await openPayments();
    world.store.secretKeys = TEST_KEYS;
  });
  beforeEach(async () => {
    office = await openOffice(world);
    written = [];
    Object.assign(KINDS, { stations: askingKind(`W${office.code}`, written) });
  });
  afterEach(() => void Object.assign(KINDS, { stations: realKind }));
  after(() => world.close());

  type Upload = { readonly id: string };
  const linesOf = (rows: string[]) => [
    '电站编号,户主姓名,情况',
    ...rows.map((row, at) => `W#${at + 1},${row}`),
  ];
  const upload = (...rows: string[]) =>
    office.check('stations&answers=review&fileName=ledger.csv', ...linesOf(rows));
  const differencesOf = async ({ id }: Upload) =>
    (await world.plane.ask('GET', `/imports/${id}/differences`)).body.items;
  const answersOf = async (one: Upload) => (await differencesOf(one)).map(({ answer }) => answer);
  const answer = ({ id }: Upload, answers: Answers) => office.imports.checkAgain(id, { answers });
  const uploadCorrected = async (...rows: string[]) =>
    answer(await upload(...rows), { EARLIER_QUESTIONS: 'settle' });
  const answerRows = async (one: Upload, ...given: string[]) =>
    answer(
      one,
      Object.fromEntries((await differencesOf(one)).map(({ code }, at) => [code, given[at] ?? ''])),
    );
  const continueWith = async ({ id }: Upload) =>
    office.imports.drain(await world.plane.ask('POST', `/imports/${id}/continue`, {}));
  const rename = (no: number, name: string) =>
    world.store.change(
      sql`UPDATE ${station} SET ${station.householdName} = ${name} WHERE ${station.stationNo} = ${`W${office.code}${no}`}`,
    );
  async function waitingIn(...uploads: Upload[]): Promise<number[]> {
    const counts = await countWaitingByImport(world.store);
    return uploads.map(({ id }) => Number(counts.find((one) => one.id === id)?.count ?? 0));
  }

  it('IMP-29 differences are summed by question, and listed in pages', async () => {
    const { id, review } = await upload('甲', '乙');
    expect(
      review!.groups.map(({ code, unanswered, effect }) => `${code} ${unanswered} ${effect}`),
    ).to.deep.equal(['NAME 2 200.20', 'GONE 1 100.10']);
    const first = (await world.plane.ask('GET', `/imports/${id}/differences?question=NAME&limit=1`)).body;
    expect(first.items[0]).to.include({ rowNo: 2, before: '户主1', after: '甲', effect: '100.10' });
    const rest = (
      await world.plane.ask('GET', `/imports/${id}/differences?question=NAME&cursor=${first.nextCursor}`)
    ).body;
    expect([rest.items.map(({ after }) => after), rest.nextCursor]).to.deep.equal([['乙'], null]);
  });

  it('IMP-29 an upload without presets lists the same differences, and its row waits', async () => {
    const one = await office.check('stations', ...linesOf(['甲', '户主2', '户主3']));
    expect([await office.codesOf(one), await answersOf(one), one.warnings]).to.deep.equal([
      ['NAME', null, null],
      [null],
      [],
    ]);
  });

  it('IMP-30 a row’s answer survives a new check, but not a change of the stored value', async () => {
    const one = await answerRows(await upload('甲', '乙', '户主3'), 'take', 'sale:2024-09');
    const [first] = await differencesOf(one);
    await rename(1, '丙');
    expect(await answersOf(await answer(one, {}))).to.deep.equal([null, 'sale:2024-09']);
    expect(await answersOf(await answer(one, { [first!.code]: 'take' }))).to.deep.equal([
      null,
      'sale:2024-09',
    ]);
  });

  it('IMP-30 an answer that the question does not take is refused', async () => {
    const one = await upload('甲');
    const { code } = (await differencesOf(one))[0]!;
    const ofRow = ['sale', 'sale:2024-13', 'sale:2024-01', 'sale:suggested', 'take:2024-09', 'other'].map(
      (value) => ({ [code]: value }),
    );
    for (const answers of [{ NAME: 'take' }, { GONE: 'end:2025-02-29' }, ...ofRow])
      expect((await world.plane.ask('POST', `/imports/${one.id}/checks`, { answers })).text).to.contain(
        'INVALID_ANSWER',
      );
  });

  it('IMP-30 IMP-32 a missing roof is written with its own answer, or else with that of its group', async () => {
    const one = await answerRows(await upload('户主1'), 'end:2024-06-15');
    const done = await office.start(await answer(one, { GONE: 'end:suggested' }));
    expect(written).to.deep.equal(['户主2 end 2024-06-15', '户主3 end 2024-08-31']);
    expect([done.rows.CHANGED, done.review!.waiting]).to.deep.equal([2, 0]);
  });

  it('IMP-31 “out of date” holds for that value once the import is started, until another answer is given', async () => {
    const again = () => upload('甲', '户主2', '户主3');
    const one = await answerRows(await again(), 'outdated');
    const second = await again();
    expect([one.review!.hasNewAnswers, await answersOf(second)]).to.deep.equal([true, [null]]);
    await world.plane.ask('POST', `/imports/${second.id}/decline`, {});
    await office.start(one);
    const other = await upload('乙', '甲', '户主3');
    expect(await answersOf(other)).to.deep.equal([null, null]);
    await world.plane.ask('POST', `/imports/${other.id}/decline`, {});
    const later = await again();
    expect([later.questions, await waitingIn(later)]).to.deep.equal([[], [0]]);
    await office.start(await answerRows(later, 'take'));
    expect(await answersOf(await again())).to.deep.equal([null]);
  });

  it('IMP-31 a roof that has returned to the ledger is missed again', async () => {
    await office.start(await answerRows(await upload('户主1', '户主2'), 'outdated'));
    expect(await answersOf(await upload('户主1', '户主2'))).to.deep.equal(['outdated']);
    await upload('户主1', '户主2', '户主3');
    expect(await answersOf(await upload('户主1', '户主2'))).to.deep.equal([null]);
  });

  it('IMP-33 INB-1 unanswered rows wait in the inbox, and are answered later from the stored file', async () => {
    const first = await office.start(await answerRows(await upload('甲', '乙'), 'take'));
    expect([written, first.review!.waiting]).to.deep.equal([['户主1 take'], 2]);
    expect((await world.plane.ask('GET', '/inbox')).text).to.contain(`/imports/${first.id}"`);
    const second = await office.start(await answerRows(await continueWith(first), 'sale:2024-09'));
    expect(await waitingIn(first, second)).to.deep.equal([0, 1]);
    const third = await office.start(await answerRows(await continueWith(second), 'end:2024-07-31'));
    expect(written).to.deep.equal(['户主1 take', '户主2 sale 2024-09', '户主3 end 2024-07-31']);
    expect(await waitingIn(first, second, third)).to.deep.equal([0, 0, 0]);
    expect((await world.plane.ask('POST', `/imports/${third.id}/continue`, {})).status).to.equal(409);
  });

  it('IMP-33 a change by hand or a later upload settles a difference, unless that upload is declined', async () => {
    const first = await upload('甲', '乙', '丙');
    await rename(1, '甲');
    await uploadCorrected('', '', '');
    expect(await waitingIn(first)).to.deep.equal([2]);
    const later = await uploadCorrected('甲', '户主2', '丁');
    // Two roofs agree with the books now, but stay stopped until that is confirmed.
    expect(await waitingIn(first, later)).to.deep.equal([0, 3]);
    await world.plane.ask('POST', `/imports/${later.id}/decline`, {});
    expect(await waitingIn(first, later)).to.deep.equal([2, 0]);
    const confirmed = await office.start(await uploadCorrected('甲', '户主2', '丁'));
    expect(await waitingIn(first, confirmed)).to.deep.equal([0, 1]);
  });

  it('AUD-9 the approver must look again if the roof is sold after the submit', async () => {
    const { partnerOrgId } = office;
    await office.bill(AUGUST);
    const { orderId, versionId: paymentOrderVersionId } = await submitAll(world, {
      partnerOrgId,
      months: [AUGUST],
    });
    await world.drain(partnerOrgId);
    Object.assign(KINDS, { stations: realKind });
    await office.run('stations', '电站编号,户主姓名,变更起始账期', `W#1,买方,${AUGUST}`);
    const path = `/payment-orders/${orderId}` as const;
    const approval = {
      paymentOrderVersionId,
      eventId: orderId,
      result: 'APPROVED',
      confirmed: { factCount: 0, reasons: [] },
    };
    expect((await sendDecision(world, path, approval)).status).to.equal(409);
    expect((await world.plane.ask('GET', path)).body.concerns!.reasons).to.deep.equal([
      { reason: 'OWNER_IN_DOUBT', bills: 1, amount: '100.00' },
    ]);
    expect((await world.plane.ask('GET', `${path}/bills`)).text).to.contain(
      'The order pays 户主1, but this month',
    );
  });

  it('IMP-65 an unanswered change of owner is an obstacle in an order, and keeps its bill off the list', async () => {
    const { partnerOrgId } = office;
    await office.bill(AUGUST);
    const { orderId, versionId: paymentOrderVersionId } = await submitAll(world, {
      partnerOrgId,
      months: [AUGUST],
    });
    await world.drain(partnerOrgId);
    await upload('户主1', '乙', '户主3');
    const { items } = (await world.plane.ask('GET', `/payment-orders/${orderId}/bills`)).body;
    expect(items.flatMap(({ obstacles }) => obstacles)).to.deep.equal(['OPEN_QUESTION']);
    const path = `/payment-orders/${orderId}` as const;
    await decideOrder(world, path, {
      paymentOrderVersionId,
      eventId: orderId,
      result: 'APPROVED',
    });
    await post(world, `${path}/payment-list`, { paymentOrderVersionId });
    const { text } = await world.plane.ask('GET', `${path}/payment-list?format=csv`);
    expect(['户主1', '户主2', '户主3'].filter((name) => text.includes(name))).to.deep.equal([
      '户主1',
      '户主3',
    ]);
  });

  it('IMP-33 IMP-34 each value of a column is answered and remembered on its own', async () => {
    const one = await upload('户主1,已回访', '户主2,屋顶待修', '户主3,已回访');
    expect((await world.plane.ask('GET', '/inbox')).text).to.contain(`/imports/${one.id}"`);
    const first = await office.start(await answer(one, { [one.questions[0]!.items![0]!.code!]: 'take' }));
    expect([await office.codesOf(first), first.review!.waiting]).to.deep.equal([[null, 'REMARK', null], 1]);
    const second = await office.start(await answer(await continueWith(first), { REMARK: 'take' }));
    expect(await waitingIn(first, second)).to.deep.equal([0, 0]);
    const later = await upload('户主1,已回购', '户主2,屋顶待修', '户主3,已回访');
    expect(await office.codesOf(later)).to.deep.equal(['REMARK', null, null]);
  });

  it('IMP-33 a row with an open question is settled only by a file that has all its columns', async () => {
    const first = await office.start(await upload('户主1,已回购', '户主2', '户主3'));
    await office.run('stations&answers=review', '电站编号,户主姓名', 'W#1,户主1', 'W#2,户主2', 'W#3,户主3');
    expect(await waitingIn(first)).to.deep.equal([1]);
    await uploadCorrected('户主1,', '户主2,', '户主3,');
    expect(await waitingIn(first)).to.deep.equal([0]);
  });

  it('IMP-34 SEC-2 only a clerk sees the values, and they are stored encrypted', async () => {
    const { id, questions } = await upload('户主1,户主长期在外地住院', '户主2', '户主3');
    expect(questions[0]!.items![0]!.value).to.equal('户主长期在外地住院');
    expect(JSON.stringify(await findImport(world.store, id))).not.to.contain('住院');
    const headers = signedInAs(ADMIN_TOKEN, await addUser(world.store, 'Viewer', ['viewer']));
    const { body } = await world.plane.ask('GET', `/imports/${id}`, undefined, { headers });
    expect(body.questions[0]!.items![0]).to.include({ code: null, value: '****' });
  });
});
