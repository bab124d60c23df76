/** Asking for decisions, and the second person. `decisions.system.test.ts` carries each kind through to its payment. */
import { expect } from 'chai';
import { monthOf } from '../support/worlds/household.ts';
import {
  type Home,
  inMonths,
  type Office,
  openOffice,
  proposing,
  resultsOf,
  SELLER,
} from './decisions-set-up.ts';

describe('owed: requests for decisions', () => {
  let office: Office;
  let home: Home;
  before(async () => {
    office = await openOffice();
    home = await office.addHome();
    await home.receive(proposing(0, 0, 0, 0));
  });
  after(() => office.world.close());

  // October is open work too, because three bills in a row have left the shortfall (OWE-12).
  const ALL_OPEN = ['NOT_PROPOSED! 400'];

  it('OWE-6 a request is kept once, counts only after a second person has approved it, and can be undone', async () => {
    expect(await home.owed()).to.deep.equal(ALL_OPEN);
    const { decision } = await home.request('PAY', SELLER, { amount: '150' });
    expect(decision.effects).to.deep.equal([
      '2025-07 – 2025-08 Payment not requested by the partner 150.00',
      'Bill of 2025-08: 0.00 → 150.00',
    ]);
    expect((await home.request('PAY', SELLER, { amount: '150.00' })).decision.id).to.equal(decision.id);
    expect((await home.request('GIVEN_UP')).refusal.code).to.equal('OTHER_DECISION_WAITS');
    const body = { ids: [decision.id] };
    expect((await office.post('Chen', '/owner-decisions/approve', body)).status).to.equal(403);
    const byToken = await office.world.plane.ask('POST', '/owner-decisions/approve', body);
    expect([...resultsOf(byToken), ...(await office.judge('approve', body.ids, 'Lin'))]).to.deep.equal(
      Array(2).fill('SECOND_PERSON_REQUIRED'),
    );
    expect(await home.owed()).to.deep.equal(ALL_OPEN);

    for (const _ of [1, 2]) expect(await office.judge('approve', body.ids)).to.deep.equal(['APPROVED']);
    expect(await office.judge('reject', [decision.id, '999'])).to.deep.equal([
      'ALREADY_DECIDED',
      'NO_SUCH_DECISION',
    ]);
    expect(await home.states()).to.deep.equal(['SETTLED', 150, 'SETTLED', 'SETTLED']);
    expect([await office.undo(decision.id), await office.undo(decision.id)]).to.deep.equal([
      'APPROVED',
      'DECISION_NOT_APPROVED',
    ]);
    expect(await home.states()).to.deep.equal(Array(4).fill('SETTLED'));
    expect(await home.owed()).to.deep.equal(ALL_OPEN);
  });

  it('OWE-6 while a request or an undo waits, only a postponement is offered', async () => {
    const own = await office.addHome();
    await own.receive(proposing(0, 0, 0, 0));
    const id = await own.decide('GIVEN_UP', SELLER, { amount: '20' });
    const offered = async () => [
      (await own.accounts())[0]!.hasPendingDecision,
      (await office.get(`/owner-decisions?platformStationId=${own.platformStationId}`)).items.at(-1)!
        .hasPendingDecision,
      ...(await own.options()).map((option) => option.split(' ')[0]),
    ];
    const { body: undo } = await office.post('Lin', `/owner-decisions/${id}/undo`);
    expect(await offered()).to.deep.equal([true, true, 'WAIT']);
    await office.judge('reject', [undo.id]);
    expect(await offered()).to.deep.equal([false, false, 'PAY', 'GIVEN_UP', 'WAIT']);
  });

  it('OWE-19 an undone decision and its undo add up to nothing, in the list and in its export', async () => {
    const own = await office.addHome();
    await own.receive(proposing(0, 0, 0, 0));
    await office.undo(await own.decide('PAY', SELLER, { amount: '180' }));
    await office.judge('reject', [(await own.request('GIVEN_UP', SELLER, { amount: '7' })).decision.id]);
    await own.decide('GIVEN_UP', SELLER, { amount: '20' });
    await own.request('WAIT', SELLER, { untilMonth: inMonths(1) });
    const path = `/owner-decisions?platformStationId=${own.platformStationId}` as const;
    const { items } = await office.get(path);
    expect(items.map((one) => `${one.amount} ${one.amountInForce}`).slice(1)).to.deep.equal([
      '20.00 20.00',
      '7.00 0.00',
      '180.00 0.00',
      '180.00 0.00',
    ]);
    const { text } = await office.world.plane.ask('GET', `${path}&format=csv&lang=en`);
    const rows = text
      .trimEnd()
      .split('\r\n')
      .map((line) => line.replaceAll('"', '').split(','));
    expect(rows.map((cells) => [cells[3], cells[4], cells.at(-1)].join(' | '))).to.deep.equal([
      'Kind | Amount | Amount in force',
      'Postpone | 380.00 | 0.00',
      'Waived | 20.00 | 20.00',
      'Waived | 7.00 | 0.00',
      'Undo: Supplementary payment | -180.00 | 0.00',
      'Supplementary payment | 180.00 | 0.00',
    ]);
  });

  it('OWE-6 refuses more than is open, a kind that does not fit, and an unknown owner', async () => {
    const tooMuch = await home.request('GIVEN_UP', SELLER, { month: monthOf(7), amount: '100.01' });
    expect(
      [tooMuch, await home.request('REFUNDED'), await home.request('CUT')].map((one) => one.refusal.code),
    ).to.deep.equal(['AMOUNT_TOO_HIGH', 'NOTHING_TO_DECIDE', 'NOTHING_TO_CUT']);
    const accounts = [
      { platformStationId: home.platformStationId, ownerId: '77' },
      { platformStationId: '1', ownerId: '0' },
    ];
    expect(resultsOf(await office.post('Lin', '/owner-decisions', { kind: 'PAY', accounts }))).to.deep.equal(
      Array(2).fill('NO_SUCH_ACCOUNT'),
    );
    expect((await office.post('Lin', '/owner-decisions', { kind: 'WAIT', accounts })).status).to.equal(400);
  });

  it('OWE-6 open work waits at once, until a month 1 to 24 months ahead, and a repeat adds nothing', async () => {
    const wait = (months: number) => home.request('WAIT', SELLER, { untilMonth: inMonths(months) });
    for (const months of [0, 25])
      expect((await wait(months)).refusal.code).to.equal('UNTIL_MONTH_OUT_OF_RANGE');
    const { decision } = await wait(24);
    expect((await wait(24)).decision).to.include({ id: decision.id, status: 'APPROVED', amount: '400.00' });
    expect((await home.accounts())[0]!.parts[0]).to.include({ isOpenWork: false, waitsUntil: inMonths(24) });
    expect((await office.post('Lin', `/owner-decisions/${decision.id}/undo`)).body.status).to.equal(
      'APPROVED',
    );
    expect(await home.owed()).to.deep.equal(ALL_OPEN);
    await office.inspect();
  });
});
