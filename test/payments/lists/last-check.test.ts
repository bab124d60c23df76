/** Changes between an order's approval and its download. The stations 1 to 3 have a plan of 100 a month. */
import { expect } from 'chai';
import { BANK_PRESETS } from '../../../src/domain/payments/lists/bank-presets.ts';
import { findLastDownload } from '../../../src/store/payments/hold/downloads.ts';
import { addPlanner, monthly } from '../../rent-plans/plans-set-up.ts';
import { ADMIN_TOKEN, listAudit } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { cardNo } from '../../support/rows/payees.ts';
import { codeOf } from '../audit/audit-set-up.ts';
import { type Desk, openDesk, reason, USUAL } from '../audit/company-set-up.ts';

const JULY = '2025-07';
const july = (price: number, lastDay = '31') => [monthly(price, '2025-07-01', `2025-07-${lastDay}`)];
const SALE = { kind: 'SOLD', fromMonth: JULY, newOwner: '买方' };

describe('the last check before the bank', function () {
  this.timeout(60_000);
  let desk: Desk;
  before(async () => {
    desk = await openDesk();
  });
  after(() => desk.world.close());

  async function submit({
    withPayees = false,
    isSold = false,
    terms = {},
    card = null as object | null,
  } = {}) {
    const company = await addPlanner(desk, { ...terms, paysToPayees: withPayees });
    for (const no of [1, 2, 3]) await company.plan(july(100), JULY, { stationId: await company.idOf(no) });
    const changeOwner = (edit: object) =>
      company.change('POST', `/own-stations/${company.id}/history`, { subject: 'OWNER', ...edit });
    if (isSold) await changeOwner({ action: 'NEW', fromMonth: JULY, householdName: '买方' });
    if (withPayees) await company.giveAccounts('Zhao');
    const cardId = card && (await company.givePayee(1, 'Zhao', card));
    await company.theirs(7, 'paymentBasis' in terms ? { 1: [100, 0, 100], 2: [100, 0, 100] } : USUAL);
    const order = await company.submit(7);
    const file = `${order.path}/${withPayees ? 'bank-files?batchNo=1' : 'payment-list?format=csv'}`;
    const ask = (query = '') => desk.send('Lin', 'GET', `${file}${query && `&${query}`}`);
    const report = async (happening: object) => {
      const filed = await desk.send('Lin', 'POST', `/own-stations/${company.id}/household-events`, {
        happening,
        reason,
      });
      expect(filed.status, filed.text).to.be.below(300);
      return `/household-events/${filed.body.id}`;
    };
    return {
      ...{ company, order, cardId, ask, report, changeOwner },
      /** @returns the status, or the refusal's code and what confirms it, without the digests of the bills */
      async download(query = '') {
        const answer = await ask(query);
        if (answer.status === 200) return 200;
        const { code, toConfirm } = answer.body;
        const despite = toConfirm.despite?.replaceAll(/:\w{12}(?=,|$)/g, '');
        return [code, { ...toConfirm, ...(despite && { despite }) }];
      },
      async approve(reasons: readonly string[] = []) {
        // A refused approval stores the concerns that have arisen since the submit.
        if (reasons.length > 0) await order.audit('Zhao', { confirmed: { factCount: 0, reasons: [] } });
        const { factCount } = await order.concernsFor('Zhao');
        const approval = await order.audit('Zhao', { confirmed: { factCount, reasons } });
        expect(approval.status, approval.text).to.equal(200);
      },
      async makeList() {
        expect(codeOf(await order.makeList())).to.equal(201);
        for (const { payingAccount } of (await desk.get(`${order.path}/batches`)).batches)
          await desk.send('Lin', 'PUT', `/bank-accounts/${payingAccount.id}/template`, BANK_PRESETS.CCB);
      },
      async reportAndApprove(happening: object) {
        const event = await report(happening);
        const { shown } = (await desk.send('Wang', 'POST', `${event}/previews`, {})).body;
        const approval = await desk.send('Wang', 'POST', `${event}/approve`, { shown, acceptedWarnings: [] });
        expect(approval.status, approval.text).to.equal(200);
        await company.files.drain();
      },
      dueRefusal: async () =>
        (await desk.get('/due-bank-files')).files.find((one) => one.paymentOrderId === order.orderId)!
          .refusal,
    };
  }

  async function list(options?: Parameters<typeof submit>[0]) {
    const scene = await submit(options);
    await scene.approve();
    await scene.makeList();
    return scene;
  }

  it('OBS-4 TRF-6 a lease that ends on the 10th keeps its batch back, and after its withdrawal 32.26 are paid', async () => {
    const { company, order, ask, download, dueRefusal } = await list({ withPayees: true });
    expect(await dueRefusal()).to.equal(null);
    await company.plan(july(100, '10'));
    const refusal = ['BILLS_BLOCKED', { despite: 'ABOVE_PLAN:1' }];
    expect([await download(), await download('again=true')]).to.deep.equal([refusal, refusal]);
    for (const zip of [`${order.path}/bank-files`, `/bank-files?batches=${order.orderId}-1`])
      expect(codeOf(await desk.send('Lin', 'GET', zip))).to.equal('BILLS_BLOCKED');
    const { detail } = (await ask()).body;
    expect(detail).to.match(
      /^Above the rent plan: \S+1 \(bills of 100\.00 in total\)\. .* withdraw the file/,
    );
    expect(await dueRefusal()).to.equal(detail);
    expect(await order.show()).to.include({ downloaded: 'NOTHING' });

    expect(codeOf(await desk.send('Lin', 'POST', `${order.path}/batches/1/withdraw`, { reason }))).to.equal(
      200,
    );
    expect(codeOf(await desk.send('Wang', 'POST', `${order.path}/batches/1/release`, { reason }))).to.equal(
      200,
    );
    await company.files.drain();
    await company.runJob();
    await company.theirs(7, { 1: [32.26] });
    const next = await company.submit(7);
    expect((await next.bills()).map(({ amount }) => amount)).to.have.members(['32.26', '100.00', '100.00']);
  });

  it('OBS-4 a lower price keeps a payment list back until it is corrected, and a rise stops nothing', async () => {
    const { company, download, dueRefusal } = await list();
    await company.plan(july(80));
    expect(await download()).to.deep.equal(['BILLS_BLOCKED', { despite: 'ABOVE_PLAN:1' }]);
    expect(await dueRefusal()).to.include('Above the rent plan');
    await company.plan(july(120));
    expect([await dueRefusal(), await download()]).to.deep.equal([null, 200]);
  });

  it('OBS-4 AMT-6 a proposal that our books no longer cover keeps its list back', async () => {
    const { company, download } = await list({ terms: { paymentBasis: 'PROPOSAL' } });
    await company.change('POST', '/station-mappings', {
      partnerOrgId: company.files.partnerOrgId,
      partnerStationNo: `${company.files.code}1`,
      openingBalance: '-40.00',
    });
    expect(await download()).to.deep.equal([
      'BILLS_BLOCKED',
      { despite: 'PRE_RENT_FAILED:1,TERMS_CHANGED:1,FAILS_CHECK:1' },
    ]);
  });

  it('OBS-4 LST-11 a reported death keeps the list back, and each obstacle and a repetition need their own answer', async () => {
    const { company, ask, download, report } = await list();
    await report({ kind: 'DIED', newOwner: '继承人' });
    const refusal = ['PAYMENT_STOPPED', { despite: 'PAYMENT_STOPPED:1' }];
    expect([await download(), await download('again=true')]).to.deep.equal([refusal, refusal]);

    await company.change('PUT', `/own-stations/${await company.idOf(2)}/payment-stop`, { stopped: true });
    await company.plan(july(80));
    const despite = 'PAYMENT_STOPPED:2,ABOVE_PLAN:1';
    const shown: string = (await ask()).body.toConfirm.despite;
    for (const part of [...shown.split(','), despite, 'true'])
      expect(await download(`despite=${part}`), part).to.deep.equal(['PAYMENT_STOPPED', { despite }]);
    expect(await download(`despite=${shown}`)).to.equal(200);
    expect((await listAudit(desk.world.store)).at(-1)!.after).to.deep.include({
      downloadedDespite: ['PAYMENT_STOPPED', 'ABOVE_PLAN'],
    });
    expect(await download(`despite=${shown}`)).to.deep.equal(['MAY_BE_AT_BANK', { again: true, despite }]);
    expect(await download(`despite=${shown}&again=true`)).to.equal(200);
  });

  it('OBS-4 a downloaded batch keeps its bills, and no refusal advises a withdrawal', async () => {
    const { company, order, ask, download } = await list({ withPayees: true });
    expect(await download()).to.equal(200);
    await company.plan(july(100, '10'));
    const ofList = await desk.send('Lin', 'GET', `${order.path}/payment-list`);
    for (const { body } of [await ask(), await ask('again=true'), ofList])
      expect(body.detail)
        .to.include('Above the rent plan')
        .and.not.match(/withdraw/i);
    await company.files.drain();
    expect((await order.show()).locks.held).to.equal(3);
  });

  it('AUD-3 OBS-4 a plan that the approver has confirmed stops nothing, also after a rise, but a lower one does', async () => {
    const { company, order, approve, makeList, download } = await submit();
    await company.plan(july(100, '10'));
    await approve(['ABOVE_PLAN']);
    await company.plan(july(100, '15'));
    await makeList();
    expect(await order.listed()).to.have.length(3);
    await company.plan(july(100, '05'));
    expect(await download()).to.deep.equal(['BILLS_BLOCKED', { despite: 'ABOVE_PLAN:1' }]);
    await company.plan(july(100, '10'));
    expect(await download()).to.equal(200);
  });

  it('AUD-9 without payees, a sale after the approval leaves the seller off the list', async () => {
    const { order, ask, approve, makeList, reportAndApprove } = await submit();
    await approve();
    await reportAndApprove(SALE);
    const { leftOut } = await desk.get(`${order.path}/list-preview`);
    expect(leftOut.map((one) => `${one.reason} ${one.amount}`)).to.deep.equal(['OWNER_IN_DOUBT 100.00']);
    await makeList();
    expect((await ask()).text.match(/户主\d|买方/g)).to.deep.equal(['户主2', '户主3']);
  });

  it('AUD-9 OBS-4 without payees, a sale keeps the list back, unless the approver has confirmed it', async () => {
    const late = await list();
    await late.reportAndApprove(SALE);
    expect(await late.download()).to.deep.equal(['BILLS_BLOCKED', { despite: 'OWNER_IN_DOUBT:1' }]);

    const seen = await submit();
    await seen.reportAndApprove(SALE);
    await seen.approve(['STOP_LIFTED', 'OWNER_IN_DOUBT']);
    await seen.makeList();
    expect([(await seen.order.listed()).length, await seen.download()]).to.deep.equal([3, 200]);
  });

  it('AUD-9 OBS-4 without payees, a cancelled sale keeps the buyer’s list back', async () => {
    const { approve, makeList, download, changeOwner } = await submit({ isSold: true });
    await approve();
    await makeList();
    await changeOwner({ action: 'TAKE_BACK', period: JULY });
    expect(await download()).to.deep.equal(['BILLS_BLOCKED', { despite: 'OWNER_IN_DOUBT:1' }]);
  });

  it('AUD-9 OBS-4 without payees, the deceased owner’s list stays kept back after the heir is approved', async () => {
    const { download, reportAndApprove } = await list();
    await reportAndApprove({ kind: 'DIED', newOwner: '继承人' });
    expect(await download()).to.deep.equal(['BILLS_BLOCKED', { despite: 'OWNER_IN_DOUBT:1' }]);
  });

  it('PLN-11 the preview of a plan says that a proposal is checked again if another month’s rent falls', async () => {
    const { company } = await list({ terms: { paymentBasis: 'PROPOSAL' } });
    const june = (price: number) => [monthly(price, '2025-06-01', '2025-06-30'), ...july(100)];
    await company.plan(june(100), '2025-06');
    const effectsOf = async (price: number) =>
      (await company.preview({ rows: june(price) })).orders.map(({ effect }) => effect);
    expect([await effectsOf(80), await effectsOf(120)]).to.deep.equal([['CHECKED_AGAIN'], []]);
  });

  it('PLN-11 the preview of a plan says what will happen to the order, at each of its steps', async () => {
    const { company, order, approve, makeList, download } = await submit({ withPayees: true });
    const endedInJune = [monthly(100, '2025-06-01', '2025-06-30')];
    const effects = async () => {
      const found = [];
      for (const rows of [july(100, '10'), endedInJune, july(120), july(100)])
        found.push((await company.preview({ rows })).orders.map(({ effect }) => effect).join());
      return found;
    };
    expect(await effects()).to.deep.equal(['APPROVER_ASKED', 'LEFT_OFF', 'UNCHANGED', '']);
    await approve();
    expect(await effects()).to.deep.equal(['LEFT_OFF', 'LEFT_OFF', 'UNCHANGED', '']);
    await makeList();
    expect(await effects()).to.deep.equal(['KEPT_BACK', 'KEPT_BACK', 'UNCHANGED', '']);
    await download();
    expect(await effects()).to.deep.equal(['AT_BANK', 'AT_BANK', 'UNCHANGED', '']);
    expect((await company.preview({ rows: july(80) })).orders[0]).to.include({
      paymentOrderId: order.orderId,
      billYearMonth: JULY,
      amount: '100.00',
    });
  });

  it('OBS-4 a confirmation holds only for the bills that were shown', async () => {
    const { company, ask, download } = await list();
    const setStop = async (no: number, stopped: boolean) =>
      company.change('PUT', `/own-stations/${await company.idOf(no)}/payment-stop`, { stopped });
    await setStop(1, true);
    const { despite } = (await ask()).body.toConfirm;
    await setStop(1, false);
    await setStop(2, true);
    expect(await download(`despite=${despite}`)).to.deep.equal([
      'PAYMENT_STOPPED',
      { despite: 'PAYMENT_STOPPED:1' },
    ]);
  });

  for (const how of ['a failure', 'a later flag', 'a clerk'])
    it(`PYE-8 OBS-4 a card that ${how} puts on hold keeps the file of another station back`, async () => {
      const card = { accountNo: cardNo(880_000 + how.length), holder: '户主1' };
      const first = await submit({ withPayees: true, card });
      const second = await submit({ withPayees: true, card });
      for (const scene of [first, second]) {
        await scene.approve(['NEW_ACCOUNT', 'SHARED_ACCOUNT']);
        await scene.makeList();
      }
      expect(await first.download()).to.equal(200);
      const { orderBillId } = (await first.order.bills()).find(
        (one) => one.platformStationId === first.company.id,
      )!;
      const failure = {
        eventId: `closed-${orderBillId}`,
        orderBillId,
        outcome: 'FAILED',
        reason: '账户已销户',
      };
      const results = [{ ...failure, blamesAccount: how === 'a failure' }];
      expect(codeOf(await first.order.post('Lin', 'payment-results', { results }))).to.equal(200);
      if (how === 'a clerk')
        await desk.send('Lin', 'POST', `/bank-accounts/${first.cardId}/hold`, { reason });
      if (how === 'a later flag')
        await desk.send('Lin', 'POST', `${first.order.path}/payee-holds`, {
          orderBillIds: [orderBillId],
          reason,
        });

      expect(await second.download()).to.deep.equal(['BILLS_BLOCKED', { despite: 'PAYEE_HELD:1' }]);
      const { items } = await desk.get('/bank-accounts?status=HELD');
      expect(items.find(({ id }) => id === second.cardId)).to.include({ heldBy: 'Lin' });
      await desk.send('Wang', 'POST', `/bank-accounts/${first.cardId}/free`, { reason, everywhere: true });
      expect(await second.download()).to.equal(200);
    });

  it('PLN-6 PLN-11 a plan that now bills from a later month keeps the ordered month back', async () => {
    const { company, download } = await list();
    const { orders } = await company.preview({ rows: july(100), billFromMonth: '2025-08' });
    expect(orders.map(({ effect }) => effect)).to.deep.equal(['KEPT_BACK']);
    await company.plan(july(100), '2025-08');
    expect(await download()).to.deep.equal(['BILLS_BLOCKED', { despite: 'ABOVE_PLAN:1' }]);
    expect((await company.bills())[0]!.plan).to.include({ rent: '0.00', calculation: null });
    await company.plan(july(100), JULY);
    expect(await download()).to.equal(200);
  });

  it('TRF-3 LST-11 a list and its batch warn of each other, and a masked list is no download', async () => {
    const askList = ({ path }: { path: string }, query = '') =>
      desk.send('Lin', 'GET', `${path}/payment-list?format=csv${query}`);
    const listFirst = await list({ withPayees: true });
    expect((await askList(listFirst.order)).status).to.equal(200);
    expect(await listFirst.download()).to.deep.equal(['MAY_BE_AT_BANK', { again: true }]);
    expect((await listFirst.ask()).body.detail).to.match(
      /^Payments of batch 1 are also in the payment list, which Lin downloaded at \d{4}-/,
    );
    const { listDownloads } = await desk.get(`${listFirst.order.path}/batches`);
    expect(listDownloads.map((one) => [one.batchNo, one.downloadedBy])).to.deep.equal([[1, 'Lin']]);
    expect(await listFirst.download('again=true')).to.equal(200);

    const { order, download } = await list({ withPayees: true });
    const headers = signedInAs(ADMIN_TOKEN, await addUser(desk.world.store, 'Chen', ['viewer']));
    const askMasked = () =>
      desk.world.plane.ask('GET', `${order.path}/payment-list?format=csv`, undefined, { headers });
    const last = await findLastDownload(desk.world.store);
    expect((await askMasked()).status).to.equal(200);
    expect(await order.show()).to.include({ downloaded: 'NOTHING' });
    expect(await findLastDownload(desk.world.store)).to.deep.equal(last);
    expect(await download()).to.equal(200);
    expect((await desk.get(`${order.path}/batches`)).listDownloads).to.deep.equal([]);
    expect(codeOf(await askList(order))).to.equal('MAY_BE_AT_BANK');
    expect((await askList(order)).body.detail).to.include(
      'in the bank file of batch 1, which Lin downloaded at',
    );
    expect((await askList(order, '&again=true')).status).to.equal(200);
    expect((await askMasked()).status).to.equal(200);
    expect((await askList(order)).body.detail).to.match(/^Lin downloaded/);
  });

  const correctOwner = (company: Awaited<ReturnType<typeof submit>>['company'], householdName: string) =>
    company.change('POST', `/own-stations/${company.id}/history`, {
      subject: 'OWNER',
      action: 'CORRECT',
      householdName,
    });

  it('AUD-9 OBS-4 a correction to another person’s name keeps the file back, unless the approver has confirmed it', async () => {
    for (const withPayees of [false, true]) {
      const { company, download } = await list({ withPayees });
      await correctOwner(company, '欧阳明');
      expect(await download()).to.deep.equal(['BILLS_BLOCKED', { despite: 'OWNER_IN_DOUBT:1' }]);
    }
    const { company, approve, makeList, download } = await submit();
    await correctOwner(company, '欧阳明');
    await approve(['OWNER_IN_DOUBT']);
    await makeList();
    expect(await download()).to.equal(200);
  });

  it('OBS-4 a corrected spelling of the owner’s name stops nothing', async () => {
    for (const withPayees of [false, true]) {
      const { company, download } = await list({ withPayees });
      await correctOwner(company, '户主一');
      expect(await download()).to.equal(200);
    }
  });
});
