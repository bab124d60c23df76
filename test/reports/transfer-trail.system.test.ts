/** The trail of a transfer, as a viewer reads it. */
import { expect } from 'chai';
import type { Fact } from '../../src/domain/reports/transfer-trail/facts.ts';
import { OperationAudit } from '../../src/store/entities/engine.ts';
import { OrderAudit } from '../../src/store/entities/order-audit.ts';
import { PaymentListLine } from '../../src/store/entities/payment-list.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import { creditOf, debitOf, openBooks, PAY_DAY } from '../bank/bank-set-up.ts';
import { withBalances } from '../bank/statement-files.ts';
import { openTreasury, rowsOf, type Transfer, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { APPROVER, decideOrder } from '../support/api/approval.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { givePayees } from '../support/rows/payees.ts';
import { makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';
import { CARD_NO, FIRST_OWNER, leaseRent, openRoof, rentUpTo } from './transfer-trail-set-up.ts';

const line = alias(PaymentListLine);
const yuan = (value: number): string => value.toFixed(2);

describe('the trail of a transfer', function () {
  this.timeout(60_000);
  let office: Treasury;
  before(async () => {
    office = await openTreasury({ combineStages: true });
  });
  after(() => office.world.close());

  async function find(search: string) {
    const headers = { ...office.browsers.Chen, 'accept-language': 'en' };
    const { body } = await office.world.plane.ask(
      'GET',
      `/reports/transfer-trail?search=${encodeURIComponent(search)}`,
      undefined,
      { headers },
    );
    const facts = body.trail?.facts ?? [];
    return {
      ...body,
      facts,
      /** Each fact of this name as its source and one of its fields. */
      of: (name: Fact['name'], field: 'text' | 'amount' | 'actor' = 'text') =>
        facts.filter((one) => one.name === name).map((one) => `${one.known} ${one[field] ?? ''}`.trim()),
    };
  }
  const referencesOf = async (search: string) => (await find(search)).matches.map((one) => one.reference);
  const listLines = (versionId: string) =>
    office.world.store.many(
      sql`SELECT ${pick(line, 'reference')} FROM ${line} WHERE ${line.paymentOrderVersionId} = ${versionId} ORDER BY ${line.orderBillId}`,
    );

  it('TRL-3 TRL-4 TRL-6 TRL-7 agrees with the lease, and keeps the values of its time through later changes', async () => {
    const { world } = office;
    const roof = await openRoof(office);
    const { reference, fileName } = roof.transfer;
    const rents = [4, 5, 6].map((month) => `THEN ${yuan(leaseRent(month))}`);
    const first = await find('ｑ２ａ 0001');
    expect(first.trail!.reference).to.equal(reference);
    for (const name of ['CALCULATION', 'OUR_BILL', 'PARTNER_BILL'] as const)
      expect(first.of(name, 'amount'), name).to.eql(rents);
    for (const name of ['TRANSFER', 'ORDERED', 'RESULT'] as const)
      expect(first.of(name, 'amount'), name).to.eql([`THEN ${yuan(rentUpTo(6))}`]);
    expect(first.of('CALCULATION')[1]).to.match(/35 CNY.* 15\/31 days \+ .*40 CNY.* 16\/31 days/);
    const people = {
      VERIFICATION: 'Lin',
      PAYEE: '录入员',
      PAYEE_APPROVAL: '复核员',
      ORDER_APPROVAL: APPROVER,
      BANK_FILE: 'Xu',
      SIGN_OFF: 'Lin',
    };
    for (const [name, actor] of Object.entries(people))
      expect(first.of(name as Fact['name'], 'actor'), name).to.eql([`THEN ${actor}`]);
    expect(first.of('STATEMENT_LINE', 'amount')).to.eql([`THEN ${yuan(-rentUpTo(6))}`]);
    expect([...first.of('STATE'), ...first.of('MONTH_STATE')]).to.eql(['TODAY Paid', 'TODAY Signed off']);

    const file = await office.download(`/reports/transfer-trail/file?search=${reference}`, 'Chen');
    const table = rowsOf(file.bytes).slice(1);
    // The time of the export stands below the table.
    const rows = table.slice(0, first.facts.length);
    expect(table.slice(rows.length).flat().join('')).to.match(/^(Generated on|制表时间)[^,]*$/);
    expect(rows.map((row) => row[4] ?? null)).to.eql(
      first.facts.map(({ amount }) => amount && Number(amount)),
    );
    expect(rows.join()).to.include(fileName).and.include(FIRST_OWNER);
    expect(JSON.stringify([rows, first]))
      .to.include('****1234')
      .and.not.include(CARD_NO)
      .and.not.include('13812345678');

    // The roof is sold and moves to another company. The new owner's quarter is paid, and returned.
    const next = await openBooks(office, 1);
    const history = { action: 'NEW', fromMonth: monthOf(7), reason: 'Contract' };
    await ask(world, `/own-stations/${roof.stationId}/history`, {
      ...history,
      subject: 'OWNER',
      householdName: '李四',
    });
    await ask(world, `/own-stations/${roof.stationId}/history`, {
      ...history,
      subject: 'COMPANY',
      projectCompanyId: next.company.id,
    });
    await givePayees(world.store, [roof.stationId], { holder: '李四', fromMonth: monthOf(7) });
    const returned = await roof.send(9, next);
    await next.answer([returned]);
    await next.answer([returned], '退票', '2026-04-12');
    await roof.drain();
    await next.statement([debitOf(returned), creditOf(returned)]);
    const second = await find(returned.reference);
    expect(second.of('CALCULATION', 'amount')).to.eql(
      [7, 8, 9].map((month) => `THEN ${yuan(leaseRent(month))}`),
    );
    expect(second.of('RESULT', 'amount')).to.eql([`THEN ${yuan(rentUpTo(9))}`, `THEN ${yuan(-rentUpTo(9))}`]);
    expect(second.of('STATEMENT_LINE', 'amount')).to.eql(second.of('RESULT', 'amount').reverse());
    expect([...second.of('STATE'), ...second.of('COMPANY'), ...second.of('SIGN_OFF')]).to.eql([
      'TODAY Returned',
      `THEN 晴耕/${next.company.id}`,
      'NOT_RECORDED',
    ]);
    expect(second.of('HOUSEHOLD').join()).to.match(/^THEN 李四/);

    // Everything behind the first transfer changes.
    await roof.savePlan('30');
    await roof.push({ 6: [1, rentUpTo(6)] });
    await roof.verify('Wang', 6, 'Seen');
    await givePayees(world.store, [roof.stationId], { holder: '张三', fromMonth: monthOf(4) });
    const correction = {
      subject: 'OWNER',
      action: 'CORRECT',
      period: monthOf(7),
      fromMonth: monthOf(6),
      reason: 'Mistake',
    };
    await ask(world, `/own-stations/${roof.stationId}/history`, correction);
    await world.plane.ask('PUT', `/project-companies/${roof.books.company.id}`, {
      projectCompanyName: '新名称',
      reason: 'Renamed',
    });
    await roof.books.answer((await roof.books.send()).all);
    const later = await find(reference);
    const thenOf = ({ facts }: typeof first) =>
      facts
        .filter(({ known, name }) => known === 'THEN' && name !== 'PAID_MONTHS')
        .map((one) => (one.name === 'PARTNER_BILL' ? one.amount : one));
    expect(thenOf(later)).to.eql(thenOf(first));
    expect(later.of('OUR_BILL', 'amount')[1]).to.equal('TODAY 155.00');
    expect(later.of('PARTNER_BILL', 'amount').at(-1)).to.equal('TODAY 1.00');
    expect([later.of('HOUSEHOLD')[1], later.of('COMPANY')[1]]).to.eql(['TODAY 李四', 'TODAY 新名称']);
    expect([...later.of('PAYEE_STATE'), ...later.of('MONTH_STATE')].join()).to.match(
      /^TODAY replaced,TODAY Reopened/,
    );

    // An earlier release has kept the approval only in the audit log, and retention removes that log.
    await world.store.change(sql`DELETE FROM ${alias(OrderAudit)}`);
    expect((await find(reference)).of('ORDER_APPROVAL', 'actor')).to.eql([`THEN ${APPROVER}`]);
    await world.store.change(sql`DELETE FROM ${alias(OperationAudit)}`);
    const aged = await find(reference);
    expect(aged.of('CALCULATION', 'amount')[0]).to.equal('TODAY 155.00');
    expect(aged.of('OUR_BILL', 'amount').slice(0, 2)).to.eql(['NOT_RECORDED', 'TODAY 155.00']);
    for (const name of ['VERIFICATION', 'ORDER_APPROVAL', 'SIGN_OFF'] as const)
      expect(aged.of(name), name).to.eql(['NOT_RECORDED']);
  });

  it('TRL-1 TRL-2 TRL-5 TRL-6 TRL-8 finds the transfers of a batch, each with its own months, result and lines', async () => {
    const books = await openBooks(office, 5);
    const { order, batches, first, second } = await books.send(undefined, 2);
    const [waiting, withdrawn] = [batches[1]![0]!, batches[2]![0]!];
    await office.upload([
      { ...first, time: PAY_DAY, serialNo: 'BATCH7' },
      { ...second, time: PAY_DAY, serialNo: 'BATCH7', result: '失败' },
    ]);
    await office.post('Wang', `${order.path}/batches/3/withdraw`);
    const posted = withBalances([{ day: PAY_DAY, fen: -66_000, text: '代发' }, creditOf(second)]);
    await books.importFile(posted.map((one, at) => ({ ...one, serialNo: `LINE${at}` })));

    const both = [first.reference, second.reference];
    expect([await referencesOf('batch7'), await referencesOf('LINE0'), await referencesOf('LINE1')]).to.eql([
      both,
      both,
      [second.reference],
    ]);
    expect((await find('BATCH7')).trail).to.equal(null);
    expect((await office.download('/reports/transfer-trail/file?search=BATCH7')).code).to.equal(
      'NO_SUCH_TRANSFER',
    );
    for (const unknown of ['', 'RT0000000000ZZ', "%' OR 1=1", 'x'.repeat(500)])
      expect(await referencesOf(unknown)).to.eql([]);

    const secondLine = (await listLines(order.version.paymentOrderVersionId))[1]!;
    const joined = await find(secondLine.reference);
    expect(joined.trail!.reference).to.equal(first.reference);
    expect(joined.of('ORDERED', 'amount')).to.eql(Array(3).fill('THEN 110.00'));
    expect([...joined.of('RESULT', 'amount'), ...joined.of('STATEMENT_LINE', 'amount')]).to.eql([
      'THEN 330.00',
      'THEN -660.00',
    ]);
    const { matches } = await find('BATCH7');
    expect(matches.filter(({ hasFailed }) => hasFailed).map((one) => one.reference)).to.eql([
      second.reference,
    ]);
    const failed = await find(second.reference);
    expect(failed.of('STATEMENT_LINE', 'amount')).to.eql(['THEN -660.00', 'THEN 330.00']);
    const states = [failed, await find(waiting.reference), await find(withdrawn.reference)].flatMap((one) =>
      one.of('STATE'),
    );
    expect(states).to.eql(['TODAY Failed', 'TODAY No result is booked yet', 'TODAY Withdrawn']);

    async function countRowsOfTrail(): Promise<number> {
      const before = await countRowsRead(office.world.store);
      await find('LINE1');
      return (await countRowsRead(office.world.store)) - before;
    }
    const rowsRead = await countRowsOfTrail();
    const others = await openBooks(office, 50);
    const { all } = await others.send();
    await others.answer(all);
    await others.statement(all.map((one) => debitOf(one)));
    expect(await countRowsOfTrail()).to.be.below(rowsRead + 40);
  });

  it('TRL-1 CON-5 the top search finds a transfer by our reference, a serial number or a 凭证号, which tells no duplicates', async () => {
    const books = await openBooks(office, 8);
    const { batches, first, second } = await books.send(undefined, 2);
    const [third, fourth] = batches[1]! as [Transfer, Transfer];
    const rest = batches.slice(2).flat();
    const results = (rows: readonly (readonly [Transfer, string])[]) =>
      [
        '账号,户名,金额,交易状态,交易时间,企业自制凭证号,凭证号',
        ...rows.map(([one, no]) => [
          one.accountNo,
          one.holder,
          one.amount,
          '成功',
          PAY_DAY,
          one.reference,
          no,
        ]),
      ].join('\n');
    const search = (text: string) => ask(office.world, '/search', { text });
    const found = async (text: string) => (await search(text)).transfers.map((one) => one.reference);

    await office.upload([{ ...third, time: PAY_DAY, serialNo: 'TOP3' }]);
    await office.upload(results([[first, 'PZ0001']]));
    await books.work();
    // With another serial number, this would be a second payment.
    await office.upload(results([[first, 'PZ0002']]));
    await office.upload(results([second, third, fourth, ...rest].map((one) => [one, 'PZ0009'])));
    await books.work();
    expect((await office.waiting()).filter((one) => one.partnerOrgId === books.company.partnerOrgId)).to.eql(
      [],
    );
    expect((await books.journal()).map(({ amount }) => amount)).to.eql(Array(8).fill('330.00'));

    const statement = (no: string) =>
      `凭证号,交易时间,对方单位,对方账号,转入金额,转出金额,余额,摘要\n${no},${PAY_DAY},${fourth.holder},${fourth.accountNo},,330.00,670.00,${fourth.purpose}`;
    for (const no of ['00451207', '00451208']) await books.importFile(statement(no));
    expect(await books.lines('')).to.have.length(1);

    const expected = [
      [first.reference.toLowerCase(), first],
      [second.purpose, second],
      ['pz0001', first],
      ['TOP3', third],
      ['00451207', fourth],
    ] as const;
    for (const [text, { reference }] of expected) expect(await found(text), text).to.eql([reference]);
    for (const text of ['PZ000', '刘䶮𠮷', '%']) expect(await found(text), text).to.eql([]);
    const many = await search('PZ0009');
    expect([many.transfers.length, many.moreTransfers, (await referencesOf('PZ0009')).length]).to.eql([
      5,
      true,
      7,
    ]);
  });

  it('TRL-1 TRL-3 a line of a list without payees has a trail, in which card and file are not recorded', async () => {
    const house = await makeHousehold(office.world, {});
    await house.receive({ 4: [100, null] });
    const order = await house.order(4);
    const [path, version] = [
      `/payment-orders/${order.orderId}` as const,
      { paymentOrderVersionId: order.versionId },
    ];
    await decideOrder(office.world, path, {
      ...version,
      eventId: 'plain-list',
      result: 'APPROVED',
    });
    await ask(office.world, `${path}/payment-list`, { ...version, language: 'zh' });
    await house.report(order, paid('100.00'));
    const { reference } = (await listLines(order.versionId))[0]!;
    const plain = await find(reference);
    expect([...plain.of('STATE'), ...plain.of('OUR_BILL', 'amount')]).to.eql(['TODAY Paid', 'THEN 100.00']);
    for (const name of ['PAYEE', 'BANK_FILE'] as const)
      expect(plain.of(name, 'actor')).to.eql(['NOT_RECORDED']);

    await house.report(order, {
      outcome: 'RETURNED',
      amount: '40.00',
      returnedTime: new Date().toISOString(),
    });
    expect((await find(reference)).of('UNBOOKED_RESULT', 'amount')).to.eql(['TODAY 40.00']);
    await office.decide(
      (await office.waiting()).filter((one) => one.paymentOrderId === order.orderId),
      'BOOK',
    );
    expect((await find(reference)).of('RESULT', 'amount')).to.eql(['THEN 100.00', 'THEN -40.00']);
  });
});
