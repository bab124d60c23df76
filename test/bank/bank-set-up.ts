/** A company whose lists go to the bank on 1 April 2026, and the errands of its reconciliation. */
import { expect } from 'chai';
import { reconcile } from '../../src/actions/bank/reconcile.ts';
import { PaymentList } from '../../src/store/entities/payment-list.ts';
import { alias, sql } from '../../src/store/statement.ts';
import {
  codeOf,
  QUARTER,
  type Transfer,
  type Treasury,
  transfersOf,
} from '../payments/lists/transfers-set-up.ts';
import { fenOf, sum } from '../payments/results/bank-model.ts';
import { backdateOrder } from '../support/worlds/payments.ts';
import { type Bank, type Moved, type Posted, statementFile, withBalances } from './statement-files.ts';

export const APRIL = { firstDay: '2026-04-01', lastDay: '2026-04-30' };
export const PAY_DAY = '2026-04-10';
const lists = alias(PaymentList);

export const debitOf = ({ amount, holder, accountNo, purpose }: Transfer, day = PAY_DAY): Moved => ({
  day,
  fen: -fenOf(amount),
  name: holder,
  accountNo,
  text: purpose,
});
export const creditOf = (one: Transfer, day = '2026-04-12'): Moved => ({
  ...debitOf(one, day),
  fen: fenOf(one.amount),
});
export const FEE: Moved = { day: '2026-04-20', fen: -150, name: '银行收费', text: '手续费' };

export type Books = Awaited<ReturnType<typeof openBooks>>;

export async function openBooks(office: Treasury, stations = 2) {
  const {
    world: { store },
    imports,
  } = office;
  const company = await office.addCompany(stations);
  const { id: accountId, accountNo } = company.paying;
  const work = async () => {
    await company.drain();
    await reconcile(store);
  };
  const lines = async (query = 'state=OPEN') =>
    (await office.get(`/bank-lines?accountId=${accountId}&limit=200&${query}`)).items;
  const journal = async (query = '') =>
    (await office.get(`/payment-journal?accountId=${accountId}&limit=200&${query}`)).items;
  const change = async (path: string, body: object) => {
    const code = codeOf(await office.post('Lin', path, { accountId, ...body }));
    await work();
    return code;
  };
  const backdate = async (orderId: string) => {
    await backdateOrder(store, orderId, APRIL.firstDay);
    await store.change(
      sql`UPDATE ${lists} SET ${lists.createTime} = ${APRIL.firstDay} WHERE ${lists.paymentOrderId} = ${orderId}`,
    );
  };

  async function importFile(posted: readonly Posted[] | string, stated: object = APRIL, bank: Bank = 'CCB') {
    const file = typeof posted === 'string' ? posted : statementFile(bank, posted, accountNo);
    const { id } = (await imports.upload('kind=bank-lines', file)).body;
    const bankStatement = { account: accountId, ...stated };
    let checked = await imports.checkAgain(id, { bankStatement });
    // The balances of a single debit cannot show what its minus means.
    if (checked.refusal?.code === 'NEGATIVE_DEBITS')
      checked = await imports.checkAgain(id, { bankStatement, answers: { NEGATIVE_DEBITS: 'out' } });
    const ended = checked.state === 'CHECKED' ? await imports.start(id) : checked;
    await work();
    return ended;
  }

  /** Also checks that the figures explain the bank's movement to the fen. */
  async function month(name = '2026-04') {
    const summary = (await office.get(`/reconciliation?accountId=${accountId}&month=${name}`)).summary!;
    const { credits, debits, journal: paid, other, openLines, openJournal, timing } = summary.figures;
    expect(sum([paid, other, openLines, openJournal, timing].map(fenOf))).to.equal(
      fenOf(credits) + fenOf(debits),
    );
    return summary;
  }

  return {
    ...{ company, accountId, work, lines, journal, change, backdate, importFile, month },
    async send(months = QUARTER, transfersMax = 1_000) {
      await company.saveTemplate({ transfersMax, format: 'csv' });
      const order = await company.approveOrder(months);
      await order.makeList();
      await backdate(order.id);
      const batches = [];
      for (const { batchNo } of await order.batches())
        batches.push(transfersOf((await order.download(`batchNo=${batchNo}`)).bytes));
      return { order, batches, all: batches.flat(), first: batches[0]![0]!, second: batches.flat()[1]! };
    },
    async answer(transfers: readonly Transfer[], result = '成功', time = PAY_DAY) {
      if (transfers.length > 0) await office.upload(transfers.map((one) => ({ ...one, result, time })));
      await work();
    },
    async statement(movements: readonly Moved[], stated: object = APRIL) {
      const ended = await importFile(withBalances(movements), stated);
      expect(ended.state, ended.refusal?.message).to.equal('DONE');
      return ended;
    },
    /** The open items of both sides. */
    open: async () => [
      ...(await lines()).map((one) => `${one.issue} ${one.amount}`),
      ...(await journal('isOpen=true')).map((one) => `${one.kind} ${one.amount}`),
    ],
    decide: (decision: string, chosen: readonly { id: string }[], more = {}) =>
      change('/bank-lines/decisions', { decision, lineIds: chosen.map(({ id }) => id), ...more }),
    addRule: (field: string, phrase: string, more = {}) =>
      change('/bank-rules', { field, phrase, reason: undefined, ...more }),
    signOff: async (more = {}) =>
      change('/reconciliation/sign-offs', {
        month: '2026-04',
        version: (await month()).version,
        reason: undefined,
        ...more,
      }),
  };
}
