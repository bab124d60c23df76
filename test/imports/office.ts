/** A partner whose stations and bills all come from files, for the tests of mistakes. */

import { decideOrder } from '../support/api/approval.ts';
import { importsOn } from '../support/api/imports.ts';
import { valuesOf } from '../support/checks/values.ts';
import { ask, listPushedBills, type Payments, submitAll, verify } from '../support/worlds/payments.ts';

export const [AUGUST, SEPTEMBER, OCTOBER] = ['2024-08', '2024-09', '2024-10'];
export const BILLS = '合作方站号,账期,租金';
export const STATIONS = '电站编号,户主姓名,项目公司,合作方站号,生效月份';

let count = 0;

/** In the lines of a file, `#` stands for a text that is this partner's alone. It has the stations `#1` to `#3`. */
export async function openOffice(world: Payments, terms: object = {}) {
  const imports = importsOn(world.plane, world.engine);
  const code = `M${++count}X`;
  const { partnerOrgId } = await ask(world, '/partners', {
    orgCode: code,
    name: code,
    paymentFlow: 'ENABLED',
    ...terms,
  });
  const list = async (path: string): Promise<Record<string, string>[]> => {
    const { status, text, body } = await world.plane.ask(
      'GET',
      `${path}${path.includes('?') ? '&' : '?'}partnerOrgId=${partnerOrgId}&limit=200`,
    );
    if (status !== 200) throw new Error(text);
    return body.items;
  };
  const drain = async () => {
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    await world.drain(partnerOrgId);
  };
  const check = (kind: string, ...lines: string[]) =>
    imports.check(`kind=${kind}&partner=${code}`, lines.join('\n').replaceAll('#', code));
  const start = async ({ id }: { id: string }) => {
    const ended = await imports.start(id, { reason: 'Wrong file' });
    await drain();
    return ended;
  };
  const run = async (kind: string, ...lines: string[]) => start(await check(kind, ...lines));
  /** Gives each difference the answer that is named for its question, if it is offered, and imports the file. */
  const runAnswering = async (byQuestion: Record<string, string>, kind: string, ...lines: string[]) => {
    const { id } = await check(kind, ...lines);
    const { items } = (await world.plane.ask('GET', `/imports/${id}/differences?limit=200`)).body;
    const answers = Object.fromEntries(
      items.map(({ code, question, options }) => [
        code,
        options.find(({ value }) => value === byQuestion[question])?.value ?? '',
      ]),
    );
    return start(await imports.checkAgain(id, { answers }));
  };
  const preview = async ({ id }: { id: string }) =>
    imports.drain(await world.plane.ask('POST', `/imports/${id}/undo`, {}));
  const billsOf = async (month: string) =>
    (await listPushedBills(world.store, partnerOrgId)).filter((one) => one.billYearMonth === month);
  const values = async (path: string, names: string) => valuesOf(await list(path), names);
  return {
    code,
    partnerOrgId,
    imports,
    list,
    drain,
    check,
    start,
    run,
    runAnswering,
    preview,
    billsOf,
    stations: await run(
      'stations',
      STATIONS,
      ...[1, 2, 3].map((no) => `W#${no},户主${no},#公司,#${no},2024-01`),
    ),
    undo: async (one: { id: string }) => start(await preview(one)),
    codesOf: async ({ id }: { id: string }) => (await imports.rowsOf(id)).map((row) => row.code),
    /** Both sides have 100 for each station, and are verified. */
    async bill(month: string) {
      for (const kind of ['own-bills', 'bills'])
        await run(kind, `${BILLS},数据版本`, ...[1, 2, 3].map((no) => `#${no},${month},100,1`));
      await verify(world, await billsOf(month));
    },
    async pay(month: string) {
      const { orderId, versionId: paymentOrderVersionId } = await submitAll(world, {
        partnerOrgId,
        months: [month],
      });
      await world.drain(partnerOrgId);
      const path = `/payment-orders/${orderId}`;
      await decideOrder(world, path, {
        paymentOrderVersionId,
        eventId: `audit-${orderId}`,
        result: 'APPROVED',
      });
      const lines = (await world.plane.ask('GET', `${path}/bills`)).body.items.map(
        (one: Record<string, string>) => `${one.partnerStationNo},${month},${one.amount},成功`,
      );
      await imports.run(
        `kind=results&order=${orderId}`,
        ['合作方站号,账期,金额,付款结果', ...lines].join('\n'),
      );
      await world.drain(partnerOrgId);
    },
    books: async () => ({
      bills: await values(
        '/partner-bills',
        'partnerStationNo billYearMonth householdName projectCompanyName rent preRent deductionAmount dataVersion partnerQueryStatus paymentStatus paidAmount currentPayable',
      ),
      ours: await values(
        '/platform-bills',
        'partnerStationNo billYearMonth rent deductionAmount currentPayable',
      ),
      mappings: await values(
        '/station-mappings',
        'partnerStationNo platformStationNo householdName projectCompanyName activeFromMonth activeToMonth openingBalance',
      ),
      balances: (
        await values(
          '/statements?by=PROJECT_COMPANY',
          'projectCompanyName closing unverified rejected frozen overpaid',
        )
      ).filter((line) => !/( 0\.00){5}$/.test(line)),
    }),
  };
}
