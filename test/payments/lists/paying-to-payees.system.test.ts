/**
 * The term `paysToPayees` in selection, order, list and results (PYT rules).
 *
 * Each test begins with a partner that has the term, and two payable bills of 110.00 in a project company of their own.
 * Lin and Wang are clerks; Lin is also an admin, and Chen a viewer.
 */

import { expect } from 'chai';
import { countDueMonths } from '../../../src/actions/overview/jobs/count-months.ts';
import { RESULT_COLUMNS, resultRowOf } from '../../../src/actions/payments/results/result-columns.ts';
import { STATIONS_IN_REQUEST_MAX } from '../../../src/domain/overview/month-counts.ts';
import { ACCOUNT_GAPS } from '../../../src/domain/payments/account-gaps.ts';
import { readTable } from '../../../src/files/read-table.ts';
import { CompanyChange, OwnerChange } from '../../../src/store/entities/station-history.ts';
import { insertInto, sql } from '../../../src/store/statement.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { despiteOf } from '../../support/api/confirming.ts';
import { ADMIN_TOKEN, type Answer, listAudit } from '../../support/api/control-plane.ts';
import { importsOn } from '../../support/api/imports.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { withAllDetails } from '../../support/checks/today.ts';
import { countRowsRead } from '../../support/database/rows-read.ts';
import { Mappings, ProjectCompanies } from '../../support/database/tables.ts';
import { insertRow, makeMappings, makePropStations } from '../../support/rows/factory.ts';
import { type GivenAccount, givePayees, givePayingAccounts } from '../../support/rows/payees.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';

describe('payment: paying to payees', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let stations: string[];
  let payees: GivenAccount[];
  let paying: GivenAccount;
  let submit: OpenSubmit;
  let lastNo = 7_000;
  let companyId: string;
  const browsers = new Map<string, Record<string, string>>();

  before(async () => {
    world = await openPayments();
    const users = { Lin: ['clerk', 'admin'], Wang: ['clerk'], Chen: ['viewer'] } as const;
    for (const [name, roles] of Object.entries(users))
      browsers.set(name, signedInAs(ADMIN_TOKEN, await addUser(world.store, name, roles)));
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { partner: { pays_to_payees: 1 } });
    stations = roofs.bills.map((bill) => bill.platformStationId);
    companyId = String(++lastNo);
    await insertRow(world.store, ProjectCompanies, { id: companyId, name: `Company ${companyId}` });
    await world.store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.projectCompanyId} = ${companyId}
           WHERE ${Mappings.partnerOrgId} = ${roofs.partnerOrgId}`,
    );
  });

  const get = async (path: string) => (await world.plane.ask('GET', path)).body;
  const sendAs = (name: string, method: 'POST' | 'PUT', path: string, body: object) =>
    world.plane.ask(method, path, body, {
      headers: { ...browsers.get(name)!, 'content-type': 'application/json' },
    });
  const codeOf = async (answer: Promise<Answer>) => {
    const { status, body } = await answer;
    return status < 300 ? status : `${status} ${body.code}`;
  };
  const decide = async (name: string, id: string, verb: 'hold' | 'free' | 'reject') =>
    expect(
      await codeOf(sendAs(name, 'POST', `/bank-accounts/${id}/${verb}`, { reason: 'Checked' })),
    ).to.equal(200);
  const setTerm = (paysToPayees: boolean) =>
    world.plane.ask('PUT', `/partners/${roofs.partnerOrgId}`, { paysToPayees });
  const drain = () => world.drain(roofs.partnerOrgId);
  const orderPath = (rest = '') => `/payment-orders/${submit.orderId}${rest}`;
  const ofVersion = () => ({ paymentOrderVersionId: submit.versionId });
  const orderBills = async () => (await get(orderPath('/bills'))).items;
  const fieldOf = (items: readonly Record<string, unknown>[], name: string) =>
    items.map((item) => item[name]);
  const notices = async () => fieldOf(await orderBills(), 'accountNotice');
  const gaps = async () =>
    (await get(`/partner-bills?partnerOrgId=${roofs.partnerOrgId}`)).items
      .map(
        ({ obstacles }: { obstacles: string[] }) => ACCOUNT_GAPS.find((gap) => gap === obstacles[0]) ?? null,
      )
      .sort();
  const giveAccounts = async () => {
    payees = await givePayees(world.store, stations, { bankCode: '102100099996' });
    paying = (await givePayingAccounts(world.store, [companyId]))[0]!;
  };
  const replaceFirst = async (choices = {}) => (await givePayees(world.store, [stations[0]!], choices))[0]!;
  const publish = async (options: Parameters<typeof submitAll>[2] = {}) => {
    submit = await submitAll(world, roofs, options);
    await drain();
  };
  const revise = () =>
    publish({ session: { mode: 'REVISE', paymentOrderId: submit.orderId }, selection: { orderBills: true } });
  const approve = () =>
    decideOrder(world, orderPath(''), {
      ...ofVersion(),
      eventId: `pyt-${++lastNo}`,
      result: 'APPROVED',
    });
  const approveOrder = async () => {
    await giveAccounts();
    await publish();
    await approve();
  };
  const makeList = () =>
    world.plane.ask('POST', orderPath('/payment-list'), { ...ofVersion(), language: 'en' });
  const download = (name = 'Lin', format = 'csv', despite = '') =>
    fetch(
      `${world.plane.url}/admin/api/v1${orderPath(`/payment-list?format=${format}&again=true${despite && `&despite=${despite}`}`)}`,
      {
        headers: browsers.get(name)!,
      },
    );
  const listText = async (name?: string) => (await download(name)).text();
  const report = (result: object) =>
    ask(world, orderPath('/payment-results'), {
      ...ofVersion(),
      results: [{ eventId: `pyt-${++lastNo}`, ...result }],
    });

  it('PYT-1 the term is off by default, and only an admin changes it, with a reason', async () => {
    const created = await ask(world, '/partners', { orgCode: 'PLAIN', name: 'Plain' });
    expect(created.paysToPayees).to.equal(false);
    expect(await ask(world, '/partners', { orgCode: 'OWN', name: 'Own', paysToPayees: true })).to.include({
      paysToPayees: true,
    });
    const change = (name: string, body: object) =>
      sendAs(name, 'PUT', `/partners/${created.partnerOrgId}`, { paysToPayees: true, ...body });
    expect((await change('Wang', { reason: 'Agreed' })).status).to.equal(403);
    expect((await change('Lin', {})).status).to.be.within(400, 422);
    expect((await change('Lin', { reason: 'Agreed' })).body).to.include({ paysToPayees: true });
    expect((await listAudit(world.store)).at(-1)!.after).to.include({ paysToPayees: true });
  });

  it('PYT-2 selection, bills, Today and the station name what is missing, until both accounts are approved', async () => {
    const session = `/payment-sessions/${(await openSession(world, roofs)).id}`;
    const partnerBillIds = [roofs.bills[0]!.partnerBillId];
    const lackingToday = async () =>
      withAllDetails((await get(`/today?month=${JANUARY}`)).inbox).find(
        ({ code, month }) => code === 'NO_PAYEE' && month === JANUARY,
      );
    const expectGap = async (reason: string) => {
      expect((await get(`${session}/candidate-totals`)).notPayable).to.deep.equal([
        { reason, bills: 2, amount: '220.00' },
      ]);
      const { items } = await get(`${session}/candidates?selectable=false`);
      expect(fieldOf(items, 'obstacles')).to.deep.equal([[reason], [reason]]);
      expect((await ask(world, `${session}/bills`, {})).toSubmit.billCount).to.equal(0);
      const { body } = await world.plane.ask('POST', `${session}/bills`, { partnerBillIds });
      expect(fieldOf(body.faults, 'reason')).to.deep.equal([reason]);
      expect(await gaps()).to.deep.equal([reason, reason]);
      const { months } = await get(`/stations/${items[0].stationId}/months?to=${JANUARY}`);
      expect(months[0].outcome).to.deep.include({
        code: 'ACCOUNT_NEEDED',
        parameters: { amount: '110.00', reason },
      });
    };
    await expectGap('NO_PAYEE');
    const lacking = (await lackingToday())!;
    expect((await get(`/partner-bills?${lacking.page.split('?')[1]}`)).items).to.have.length(lacking.count);
    await givePayees(world.store, stations, { isWaiting: true });
    await expectGap('PAYEE_WAITING');
    for (const { id } of await givePayees(world.store, stations)) await decide('Lin', id, 'hold');
    await expectGap('PAYEE_HELD');
    await givePayees(world.store, stations);
    await expectGap('NO_PAYING_ACCOUNT');
    await givePayingAccounts(world.store, [companyId], { isWaiting: true });
    await expectGap('PAYING_ACCOUNT_WAITING');
    const [account] = await givePayingAccounts(world.store, [companyId]);
    await decide('Lin', account!.id, 'hold');
    await expectGap('PAYING_ACCOUNT_HELD');
    await decide('Wang', account!.id, 'free');
    expect(await gaps()).to.deep.equal([null, null]);
    expect((await lackingToday())?.count ?? 0).to.equal(lacking.count - 2);
    expect((await ask(world, `${session}/bills`, {})).toSubmit.billCount).to.equal(2);
  });

  it('PYT-2 CON-2 with wait=false, a large company lists the bills without an account that Today has counted', async () => {
    const { store } = world;
    const count = async (more: string) =>
      (
        await get(
          `/partner-bills?partnerOrgId=${roofs.partnerOrgId}&billYearMonth=${JANUARY}&state=BLOCKED${more}`,
        )
      ).items.length;
    const counts = async () => [await count('&wait=false'), await count('')];
    await givePayingAccounts(store, [companyId]);
    await givePayees(store, [stations[1]!]);
    await makeMappings(store, '99', STATIONS_IN_REQUEST_MAX);
    try {
      await countDueMonths(store);
      await givePayees(store, [stations[1]!], { isWaiting: true });
      expect(await counts()).to.deep.equal([1, 2]);
      const blocked = async (more: string) =>
        (await get(`/partner-bills?partnerOrgId=${roofs.partnerOrgId}&state=BLOCKED${more}`)).items.length;
      expect([await blocked('&wait=false'), await blocked('')], 'of all months').to.deep.equal([1, 2]);
      await replaceFirst();
      expect(await counts()).to.deep.equal([0, 1]);
    } finally {
      await store.change(sql`DELETE FROM ${Mappings} WHERE ${Mappings.partnerOrgId} = 99`);
    }
    expect(await counts()).to.deep.equal([1, 1]);
  });

  it('PYT-2 PYT-4 the accounts of other stations and companies are not read', async () => {
    await approveOrder();
    const session = `/payment-sessions/${(await openSession(world, roofs)).id}`;
    const countReads = async () => {
      const before = await countRowsRead(world.store);
      for (const path of [`${session}/candidate-totals`, orderPath('/bills')]) await get(path);
      return (await countRowsRead(world.store)) - before;
    };
    await countReads();
    const alone = await countReads();
    const others = (await makePropStations(world.store, 200)).map(({ id }) => id);
    await givePayees(world.store, others);
    await givePayingAccounts(world.store, others);
    expect(await countReads()).to.be.below(alone + others.length / 2);
  });

  it('PYT-2 a change between selecting and building leaves the bill out of the order', async () => {
    await giveAccounts();
    submit = await submitAll(world, roofs);
    await replaceFirst({ isWaiting: true });
    await drain();
    expect(await orderBills()).to.have.length(1);
    const dropped = await get(`/payment-sessions/${submit.sessionId}/bills?dropped=true`);
    expect(fieldOf(dropped.items, 'reason')).to.deep.equal(['PAYEE_WAITING']);
  });

  it('PYT-2 PYT-3 each month takes the payee of its owner and the paying account of its company', async () => {
    roofs = await makePayableRoofs(world, {
      stations: 1,
      months: [JANUARY, FEBRUARY],
      partner: { pays_to_payees: 1 },
    });
    const { partnerOrgId } = roofs;
    const platformStationId = roofs.bills[0]!.platformStationId;
    const change = { platformStationId, fromMonth: FEBRUARY };
    await world.store.change(insertInto(OwnerChange, { ...change, formerName: 'Seller' }));
    await world.store.change(
      insertInto(CompanyChange, { ...change, partnerOrgId, formerCompanyId: companyId }),
    );
    await givePayees(world.store, [platformStationId], { holder: 'Seller', fromMonth: JANUARY });
    await givePayingAccounts(world.store, [companyId], { holder: 'Former' });
    expect(await gaps()).to.deep.equal(['NO_PAYEE', null]);
    const [buyer] = await givePayees(world.store, [platformStationId], {
      holder: 'Buyer',
      fromMonth: FEBRUARY,
    });
    await insertRow(world.store, ProjectCompanies, { id: 1, name: 'Project company 1' });
    await givePayingAccounts(world.store, ['1'], { holder: 'Present' });
    await publish();
    const [january, february] = await orderBills();
    expect([january.payee.holder, january.payingAccount.holder]).to.deep.equal(['Seller', 'Former']);
    expect([february.payee.holder, february.payingAccount.holder]).to.deep.equal(['Buyer', 'Present']);
    const { text } = await world.plane.ask('GET', orderPath('/bills?format=csv'));
    expect(text).to.match(new RegExp(`Buyer,${buyer!.bankName},"?\t?${buyer!.accountNo.slice(-4)}`));
    expect(text).not.to.include(buyer!.accountNo);
  });

  const CHANGES: Readonly<Record<string, () => Promise<unknown>>> = {
    PAYEE_REPLACED: () => replaceFirst(),
    PAYEE_WAITING: () => replaceFirst({ isWaiting: true }),
    PAYEE_HELD: () => decide('Lin', payees[0]!.id, 'hold'),
    OWNER_CHANGED: () =>
      world.store.change(insertInto(OwnerChange, { platformStationId: stations[0]!, fromMonth: JANUARY })),
    COMPANY_CHANGED: () =>
      world.store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.projectCompanyId} = 1 WHERE ${Mappings.platformStationId} = ${stations[0]!}`,
      ),
  };
  for (const [accountNotice, change] of Object.entries(CHANGES))
    it(`PYT-4 ${accountNotice} after the audit: the bill stays off the list, is released, and says why`, async () => {
      await approveOrder();
      await change();
      expect(await notices()).to.deep.equal([accountNotice, null]);
      expect((await makeList()).body).to.include({ billCount: 1, hasAccounts: true });
      await drain();
      const locks = await locksOf(world.store, submit.orderId);
      expect(locks.map((lock) => lock.releaseReason)).to.deep.equal(['NOT_ON_PAYMENT_LIST', null]);
      expect((await get(orderPath())).accountNotices).to.deep.equal([{ accountNotice, bills: 1 }]);
      const { items } = await get(orderPath('/bills?withAccountNotice=true'));
      expect(fieldOf(items, 'accountNotice')).to.deep.equal([accountNotice]);
      expect((await listText()).match(/621799\d{13}/g)).to.deep.equal([
        payees[1]!.accountNo,
        paying.accountNo,
      ]);
    });

  it('PYT-4 a rejected change and an ended hold stop nothing, and a later change leaves the list as it is', async () => {
    await approveOrder();
    await decide('Wang', (await replaceFirst({ isWaiting: true })).id, 'reject');
    await decide('Lin', payees[1]!.id, 'hold');
    await decide('Wang', payees[1]!.id, 'free');
    expect((await makeList()).body).to.include({ billCount: 2 });
    const before = await listText();
    await replaceFirst();
    expect(await notices()).to.deep.equal(['PAYEE_REPLACED', null]);
    const despite = despiteOf(await listText(), 'PAYEE_REPLACED:1');
    expect(await (await download('Lin', 'csv', despite)).text()).to.equal(before);
  });

  it('PYT-4 PYT-5 a new paying account stops the whole list; a revision takes it, and needs a new audit', async () => {
    await approveOrder();
    const [replaced] = await givePayingAccounts(world.store, [companyId]);
    const { body } = await makeList();
    expect(body.code).to.equal('NOTHING_TO_PAY');
    expect(body.detail).to.include('The paying account was replaced');
    await revise();
    expect(await notices()).to.deep.equal(['CHANGED_IN_REVISION', 'CHANGED_IN_REVISION']);
    expect(await codeOf(makeList())).to.equal('409 AUDIT_NOT_APPROVED');
    await approve();
    await makeList();
    expect(await listText())
      .to.include(replaced!.accountNo)
      .and.not.include(paying.accountNo);
  });

  it('PYT-5 a revision does not take over a bill whose payee waits, and marks no bill that is unchanged', async () => {
    await approveOrder();
    await replaceFirst({ isWaiting: true });
    await revise();
    expect(await notices()).to.deep.equal([null]);
    expect(await gaps()).to.deep.equal(['PAYEE_WAITING', null]);
  });

  it('PYT-4 an order from before the term gets no list until it is revised', async () => {
    await setTerm(false);
    await approveOrder();
    await setTerm(true);
    expect(await notices()).to.deep.equal(['ACCOUNTS_NOT_KEPT', 'ACCOUNTS_NOT_KEPT']);
    expect(await codeOf(makeList())).to.equal('409 NOTHING_TO_PAY');
    await revise();
    await approve();
    expect((await makeList()).body).to.include({ billCount: 2, hasAccounts: true });
  });

  it('PYT-4 switching the term off does not free the bills of an open order', async () => {
    await approveOrder();
    await decide('Lin', payees[0]!.id, 'hold');
    await setTerm(false);
    expect((await makeList()).body).to.include({ billCount: 1, hasAccounts: true });
  });

  it('AUD-3 AUD-6 without the term, a payee that is held after the audit keeps its bill off the list', async () => {
    await setTerm(false);
    await approveOrder();
    await decide('Lin', payees[0]!.id, 'hold');
    expect((await makeList()).body).to.include({ billCount: 1, hasAccounts: false });
  });

  it('PYT-1 PYT-6 without the term, the list has no accounts, even if there are payees', async () => {
    await setTerm(false);
    await giveAccounts();
    await decide('Lin', payees[0]!.id, 'hold');
    submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    await approve();
    expect((await makeList()).body).to.include({ billCount: 2, hasAccounts: false });
    expect(await listText()).to.include('Month,Amount,Payment order,');
  });

  it('PYT-6 only a clerk gets whole numbers, as text, and the audit says so', async () => {
    await approveOrder();
    await makeList();
    const { holder, accountNo, bankName } = payees[0]!;
    const lastDownload = async () => (await listAudit(world.store)).at(-1)!.after;
    expect(await listText('Chen'))
      .to.include(`${holder},****${accountNo.slice(-4)},`)
      .and.not.match(/621799\d{13}/);
    expect(await lastDownload()).to.include({ hasWholeNumbers: false });
    expect(await listText()).to.include(
      `110.00,${holder},"\t${accountNo}",${bankName},"\t102100099996",${paying.holder},"\t${paying.accountNo}",`,
    );
    expect(await lastDownload()).to.include({ hasWholeNumbers: true });
    // The reader refuses a number of this length in a numeric cell.
    const bytes = new Uint8Array(await (await download('Lin', 'xlsx')).arrayBuffer());
    await using table = await readTable({ bytes }, RESULT_COLUMNS, {});
    const [row] = (await table.rows()[Symbol.asyncIterator]().next()).value;
    expect(row!.cells).to.include({ payeeAccountNo: accountNo, payingAccountNo: paying.accountNo });
    const faults = [
      { column: 'payeeAccountNo', message: { en: 'has lost digits', zh: '位数丢失' } },
    ] as const;
    expect(resultRowOf({ ...row!, faults }, table.layout).faults).to.deep.equal([]);
  });

  it('PYT-6 PYT-7 the filled list imports, and a clerk blames the account of its failure afterwards', async () => {
    await approveOrder();
    await makeList();
    const results = ['Failed,,Card closed', 'Paid,,'];
    const file = (await listText()).replaceAll(/^(RT.*),,,/gm, (_, line) => `${line},${results.shift()}`);
    const imports = importsOn(world.plane, world.engine);
    const { id } = await imports.run(`kind=results&order=${submit.orderId}`, file);
    await drain();
    const bills = await orderBills();
    expect(fieldOf(bills, 'paymentResult')).to.deep.equal(['FAILED', 'PAID']);
    const written = [await imports.rowsOf(id), await listAudit(world.store), await get('/events?limit=200')];
    expect(JSON.stringify(written)).not.to.match(/621799\d{13}/);

    const blame = (name: string, orderBillIds: readonly unknown[]) =>
      sendAs(name, 'POST', orderPath('/payee-holds'), { orderBillIds, reason: 'Card closed' });
    const failed = [bills[0].orderBillId];
    expect(await codeOf(blame('Chen', failed))).to.equal('403 ROLE_MISSING');
    expect(await codeOf(blame('Lin', [...failed, '999999999']))).to.equal('409 OTHER_ORDER_BILL');
    expect(await codeOf(blame('Lin', fieldOf(bills, 'orderBillId')))).to.equal('409 NO_FAILED_PAYMENT');
    expect(await gaps()).to.deep.equal([null, null]);
    expect((await blame('Lin', failed)).body).to.deep.equal({ payeeIds: [payees[0]!.id] });
    expect((await blame('Lin', failed)).body).to.deep.equal({ payeeIds: [] });
    expect(await gaps()).to.deep.equal(['PAYEE_HELD', null]);
  });

  it('PYT-7 a failure and a return that blame the account hold it', async () => {
    await approveOrder();
    const [first, second] = fieldOf(await orderBills(), 'orderBillId');
    await report({ outcome: 'FAILED', orderBillId: first, blamesAccount: true });
    await report({
      outcome: 'PAID',
      orderBillId: second,
      amount: '110.00',
      paidTime: '2026-02-01T08:00:00Z',
    });
    await drain();
    await report({
      outcome: 'RETURNED',
      orderBillId: second,
      returnedTime: '2026-02-03T08:00:00Z',
      blamesAccount: true,
    });
    await drain();
    expect(await gaps()).to.deep.equal(['PAYEE_HELD', 'PAYEE_HELD']);
  });

  it('PYT-7 a failure does not hold the successor of the kept payee, nor a payee that is not blamed', async () => {
    await approveOrder();
    await makeList();
    await replaceFirst();
    const [first, second] = fieldOf(await orderBills(), 'orderBillId');
    await report({ outcome: 'FAILED', orderBillId: first, blamesAccount: true });
    await report({ outcome: 'FAILED', orderBillId: second });
    await drain();
    expect(await gaps()).to.deep.equal([null, null]);
  });
});
