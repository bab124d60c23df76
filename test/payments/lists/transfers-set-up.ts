/** A partner that pays to payees, with bills of 110.00 in a project company of their own. Lin and Wang are clerks, Xu is a cashier, and Chen a viewer. */
import { read, utils } from '@e965/xlsx';
import { expect } from 'chai';
import { rules } from '../../../src/actions/inspection/all.ts';
import { runRules } from '../../../src/actions/inspection/run-rules.ts';
import { shanghaiTime } from '../../../src/domain/month.ts';
import { BANK_PRESETS } from '../../../src/domain/payments/lists/bank-presets.ts';
import { sql } from '../../../src/store/statement.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { ADMIN_TOKEN, type Answer } from '../../support/api/control-plane.ts';
import { importsOn } from '../../support/api/imports.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { Mappings, ProjectCompanies } from '../../support/database/tables.ts';
import { insertRow } from '../../support/rows/factory.ts';
import { type GivenAccount, givePayees, givePayingAccounts } from '../../support/rows/payees.ts';
import { ask, makePayableRoofs, openPayments, submitAll } from '../../support/worlds/payments.ts';

export const QUARTER = ['2026-01', '2026-02', '2026-03'];
export const today = () => shanghaiTime(new Date().toISOString()).slice(0, 10);
export const codeOf = ({ status, body }: Answer) => (status < 300 ? status : body.code);
let lastNo = 8_000;

/** Reads a file as a bank would, without the product's reader. */
export function rowsOf(bytes: Buffer): string[][] {
  if (!['504b', 'd0cf'].includes(bytes.toString('hex', 0, 2)))
    return new TextDecoder('gb18030')
      .decode(bytes)
      .trimEnd()
      .split('\r\n')
      .map((line) => line.split(','));
  return utils.sheet_to_json(Object.values(read(bytes).Sheets)[0]!, { header: 1 });
}

export type Transfer = Record<'accountNo' | 'holder' | 'amount' | 'purpose' | 'reference', string>;

export function transfersOf(bytes: Buffer): Transfer[] {
  return rowsOf(bytes)
    .slice(1)
    .map(
      ([, accountNo, holder, amount, , , , purpose, reference]) =>
        ({ accountNo, holder, amount, purpose, reference }) as Transfer,
    );
}

export type Row = Transfer & { result?: string; time?: string; serialNo?: string };

export function resultFile(rows: readonly Row[]): string {
  const lines = rows.map(
    ({ serialNo = '', accountNo, holder, amount, result = '成功', time = today(), purpose }) =>
      [serialNo, accountNo, holder, amount, result, time, purpose].join(','),
  );
  return ['流水号,账号,户名,金额,交易状态,交易时间,摘要', ...lines].join('\n');
}

export const masked = (row: Row): Row => ({
  ...row,
  accountNo: `${row.accountNo.slice(0, 4)}****${row.accountNo.slice(-4)}`,
});

export type Treasury = Awaited<ReturnType<typeof openTreasury>>;
export type Company = Awaited<ReturnType<Treasury['addCompany']>>;
export type Order = Awaited<ReturnType<Company['approveOrder']>>;

export async function openTreasury(options?: Parameters<typeof openPayments>[0]) {
  const world = await openPayments(options);
  const { store, plane } = world;
  const signIn = async (name: string, role: 'clerk' | 'cashier' | 'viewer') =>
    signedInAs(ADMIN_TOKEN, await addUser(store, name, [role]));
  const browsers = {
    Lin: await signIn('Lin', 'clerk'),
    Wang: await signIn('Wang', 'clerk'),
    Xu: await signIn('Xu', 'cashier'),
    Chen: await signIn('Chen', 'viewer'),
  };
  type Person = keyof typeof browsers;
  const get = async <Path extends string>(path: Path) => (await plane.ask('GET', path)).body;
  const post = (who: Person, path: string, body: object = {}): Promise<Answer> =>
    plane.ask(
      'POST',
      path,
      { reason: 'Asked the bank', ...body },
      { headers: { ...browsers[who], 'content-type': 'application/json' } },
    );
  const imports = importsOn(plane, world.engine);

  async function download(path: string, who: Person = 'Lin') {
    const answer = await fetch(`${plane.url}/admin/api/v1${path}`, {
      headers: { ...browsers[who], 'accept-language': 'zh' },
    });
    const bytes = Buffer.from(await answer.arrayBuffer());
    const name = decodeURIComponent(answer.headers.get('content-disposition')?.split("''")[1] ?? '');
    return { bytes, name, code: answer.ok ? 200 : JSON.parse(bytes.toString()).code };
  }

  async function addCompany(stationCount = 2) {
    const roofs = await makePayableRoofs(world, {
      stations: stationCount,
      withoutOurBills: true,
      months: QUARTER,
      partner: { pays_to_payees: 1 },
    });
    const { partnerOrgId } = roofs;
    const id = String(++lastNo);
    await insertRow(store, ProjectCompanies, { id, name: `晴耕/${id}` });
    await store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.projectCompanyId} = ${id}, ${Mappings.projectCompanyName} = ${`晴耕/${id}`} WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`,
    );
    const stations = [...new Set(roofs.bills.map((bill) => bill.platformStationId))];
    const payees: GivenAccount[] = [];
    while (payees.length < stations.length)
      payees.push(
        ...(await givePayees(store, stations.slice(payees.length, payees.length + 1_000), {
          holder: '刘䶮𠮷',
        })),
      );
    const paying = (await givePayingAccounts(store, [id], { bankName: '建行城东支行' }))[0]!;
    const drain = () => world.drain(partnerOrgId);

    async function approveOrder(months = QUARTER) {
      const { orderId, versionId } = await submitAll(world, { ...roofs, months });
      await drain();
      const path = `/payment-orders/${orderId}` as const;
      const version = { paymentOrderVersionId: versionId };
      await decideOrder(world, path, {
        ...version,
        eventId: `trf-${++lastNo}`,
        result: 'APPROVED',
      });
      return {
        id: orderId,
        path,
        version,
        makeList: () => ask(world, `${path}/payment-list`, { ...version, language: 'zh' }),
        batches: async () => (await get(`${path}/batches`)).batches,
        download: (query = 'batchNo=1', who?: Person) => download(`${path}/bank-files?${query}`, who),
        report: (result: object): Promise<Answer> =>
          plane.ask('POST', `${path}/payment-results`, { ...version, results: [result] }),
      };
    }

    return {
      id,
      roofs,
      partnerOrgId,
      stations,
      payees,
      paying,
      drain,
      approveOrder,
      saveTemplate: (changes: object = {}): Promise<Answer> =>
        plane.ask('PUT', `/bank-accounts/${paying.id}/template`, { ...BANK_PRESETS.CCB, ...changes }),
      /** By station, and in each by month. */
      async paid() {
        await drain();
        const { items } = await get(`/partner-bills?partnerOrgId=${partnerOrgId}`);
        return stations.map((station) =>
          items
            .filter((one) => one.platformStationId === station)
            .reverse()
            .map((one) => Number(one.paidAmount)),
        );
      },
      /** The bills that a new order could take. */
      async selectable() {
        await drain();
        const session = await ask(world, '/payment-sessions', {
          partnerOrgId,
          months: QUARTER,
          creatorUserId: 'Lin',
        });
        await world.turn('bill-snapshot', partnerOrgId);
        const { items } = await get(`/payment-sessions/${session.id}/candidates`);
        await post('Lin', `/payment-sessions/${session.id}/cancel`);
        return items.filter(({ state }) => state === 'TO_PAY');
      },
    };
  }

  return {
    world,
    browsers,
    get,
    post,
    download,
    imports,
    addCompany,
    /** @returns for each row, the code of its refusal or else its outcome */
    async upload(
      rows: readonly Row[] | string,
      order?: { id: string },
      statements?: object,
    ): Promise<string[]> {
      const { id } = await imports.check(
        `kind=results${order ? `&order=${order.id}` : ''}`,
        typeof rows === 'string' ? rows : resultFile(rows),
      );
      if (statements !== undefined) await imports.checkAgain(id, statements);
      await imports.start(id);
      return (await imports.rowsOf(id)).map(({ outcome, code }) => (outcome === 'REFUSED' ? code! : outcome));
    },
    waiting: async () => (await get('/payment-reports?status=OPEN&limit=200')).items.toReversed(),
    async decide(reports: readonly { id: string }[], decision: string) {
      if (reports.length > 0)
        await post('Lin', '/unmatched-results/decisions', { ids: reports.map(({ id }) => id), decision });
    },
    async expectSoundBooks() {
      const ofPayments = rules.filter(({ code }) => /REPORTS|UNMATCHED|LISTED|LOCK/.test(code));
      const found = (await runRules(store, ofPayments)).filter(
        ({ outcome, findings }) => outcome === 'BROKEN' || findings.length > 0,
      );
      expect(JSON.stringify(found)).to.equal('[]');
    },
  };
}
