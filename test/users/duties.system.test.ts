/** A company's three systems, each with a limited token, on a whole Rooftally. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { Redis } from 'ioredis';
import { readConfig } from '../../config/config.ts';
import { EXAMPLES_FOLDER } from '../../examples/demo/seeds.ts';
import { AdminClient } from '../../examples/errands/client.ts';
import {
  approve,
  approvePayees,
  checkFile,
  confirmImport,
  importFile,
  makePaymentList,
  type Order,
} from '../../examples/errands/errands.ts';
import { createProgramToken } from '../../src/actions/users/program-tokens.ts';
import { PROGRAM } from '../../src/api/access/authenticate.ts';
import { lateAnswerKey } from '../../src/api/late-answers.ts';
import { ROUTES } from '../../src/api/routes.ts';
import { IMPORT_KINDS } from '../../src/domain/imports/import.ts';
import { DUTIES, type Duty } from '../../src/domain/users/duty.ts';
import type { UnknownBody } from '../support/api/answer-types.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { ADMIN_TOKEN, startTestSystem, type TestSystem, until } from '../support/system/rooftally.ts';

const API = '/admin/api/v1';
const fileOf = (kind: string) => readFileSync(join(EXAMPLES_FOLDER, 'from-java', `${kind}.csv`), 'utf8');

describe('control: tokens that are limited to a duty', () => {
  let system: TestSystem;
  let clerk: AdminClient;
  const tokens = {} as Record<Duty, string>;

  async function createToken(name: string, duty: Duty, userId: string | null = null): Promise<string> {
    const audit = { actor: 'test', reason: null };
    return (await createProgramToken(system.store, { name, duty, userId }, audit)).token;
  }

  before(async () => {
    system = await startTestSystem();
    const lin = await addUser(system.store, 'Lin', ['clerk', 'operator', 'admin']);
    clerk = new AdminClient(system.url, signedInAs(ADMIN_TOKEN, lin));
    tokens.platform = await createToken('erp', 'platform');
    tokens.treasury = await createToken('erp', 'treasury');
    // Accounts and sales need a person's approval.
    tokens.approval = await createToken('oa', 'approval', await addUser(system.store, 'Wang', ['admin']));
  });
  after(() => system.stop());

  async function ask(duty: Duty, method: string, path: string, body = '{}', language = 'en') {
    const response = await fetch(system.url + path, {
      method,
      headers: { authorization: `Bearer ${tokens[duty]}`, 'accept-language': language },
      ...(method === 'GET' ? {} : { body }),
    });
    const text = await response.text();
    const isJson = response.headers.get('content-type')?.includes('json');
    return { status: response.status, body: (isJson ? JSON.parse(text) : {}) as UnknownBody };
  }

  it('USR-24 a limited token reaches exactly the routes that declare its duty', async () => {
    const audited = await listAudit(system.store);
    for (const { address, duties = [] } of ROUTES)
      for (const duty of DUTIES) {
        const [method, template] = address.split(' ') as [string, string];
        // No command accepts this body, so a request with the right duty changes nothing either.
        const { status, body } = await ask(duty, method, API + template.replaceAll(/\{\w+\}/g, '0'), '[]');
        if (duties.includes(duty)) expect(status, `${duty}: ${address}`).to.be.oneOf([200, 400, 404]);
        else
          expect(body, `${duty}: ${address}`).to.deep.include({
            status: 403,
            code: 'DUTY_MISSING',
            duty,
            neededDuties: duties,
          });
      }
    expect(await listAudit(system.store)).to.deep.equal(audited);
  });

  it('USR-24 it gets the API’s description, but neither Bull Board, metrics nor other exports', async () => {
    for (const duty of DUTIES) {
      expect((await ask(duty, 'GET', '/admin/openapi.json')).status).to.equal(200);
      for (const path of [
        '/admin/board',
        '/admin/board/api/queues',
        '/metrics',
        `${API}/operations?format=csv`,
      ])
        expect((await ask(duty, 'GET', path)).body.code, `${duty}: ${path}`).to.equal('DUTY_MISSING');
    }
  });

  it('USR-24 the refusal names the token’s duty and the needed duty or role, in both languages', async () => {
    for (const [path, language, names] of [
      ['/payment-orders/1/payment-results', 'en', ['"platform"', '"treasury"']],
      ['/payment-orders/1/payment-results', 'zh', ['业务平台', '资金系统']],
      ['/tasks/run', 'en', ['"platform"', '"operator"']],
    ] as const) {
      const { detail } = (await ask('platform', 'POST', API + path, '{', language)).body;
      for (const name of names) expect(detail).to.contain(name);
    }
  });

  it('USR-24 an asynchronous response is hidden from a token with the same name and other rights', async () => {
    const { redisPrefix } = readConfig(system.environment);
    const redis = new Redis(system.environment.REDIS_URL!);
    const unlimited = { ...PROGRAM, name: 'token:erp' };
    for (const [id, sender] of Object.entries({
      a: { ...unlimited, duty: 'treasury' as const },
      b: unlimited,
    }))
      await redis.set(lateAnswerKey(redisPrefix, sender, id), JSON.stringify({ id }), 'PX', 60_000);
    redis.disconnect();
    const statusOf = async (duty: Duty, id: string) =>
      (await ask(duty, 'GET', `${API}/late-answers/${id}`)).status;
    expect([
      await statusOf('treasury', 'a'),
      await statusOf('platform', 'a'),
      await statusOf('platform', 'b'),
    ]).to.deep.equal([200, 404, 404]);
  });

  it('USR-25 the kind of an import decides which duty may upload and list it', async () => {
    const kinds = {
      platform: ['stations', 'mappings', 'own-bills', 'rent-plans', 'payees', 'earlier-payments'],
      approval: [],
      treasury: ['results'],
    };
    for (const duty of DUTIES)
      for (const method of ['POST', 'GET']) {
        const allowed = [];
        for (const kind of IMPORT_KINDS) {
          // The unknown partner keeps an allowed upload from being stored.
          const query = method === 'POST' ? `kind=${kind}&partner=NONE` : `kind=${kind}`;
          if ((await ask(duty, method, `${API}/imports?${query}`)).body.code !== 'DUTY_MISSING')
            allowed.push(kind);
        }
        expect(allowed, `${duty}: ${method}`).to.have.members(kinds[duty]);
      }
    expect((await ask('platform', 'GET', `${API}/imports`)).body).to.include({
      status: 400,
      parameter: 'kind',
    });
  });

  it('USR-25 a limited token changes only its own imports, and reads only those of its kinds', async () => {
    const id = await checkFile(clerk, 'kind=stations', '电站编号,户主姓名,项目公司\nZZ-77,赵春山,乙公司\n');
    const codeOf = async (duty: Duty, method: string, end: string) =>
      (await ask(duty, method, `${API}/imports/${id}${end}`)).body.code;
    for (const end of ['/checks', '/start', '/decline', '/continue']) {
      expect(await codeOf('platform', 'POST', end), end).to.equal('NOT_YOUR_IMPORT');
      expect(await codeOf('treasury', 'POST', end), end).to.equal('DUTY_MISSING');
    }
    for (const end of ['', '/rows', '/differences']) {
      expect(await codeOf('platform', 'GET', end), end).to.equal(undefined);
      expect(await codeOf('treasury', 'GET', end), end).to.equal('DUTY_MISSING');
    }
  });

  it('USR-24 USR-25 USR-27 the three systems pay a month and record a sale, each with only its own token', async () => {
    const [platform, approval] = [clerk.withToken(tokens.platform), clerk.withToken(tokens.approval)];
    const treasury = clerk.withToken(await createToken('funds', 'treasury'));
    const itemsOf = async (api: AdminClient, path: string) =>
      (await api.get<{ items: UnknownBody[] }>(path)).items;
    const terms = {
      paymentFlow: 'ENABLED',
      paymentBasis: 'PROPOSAL',
      paymentCycle: 'LAST_QUARTER',
      paysToPayees: true,
    };
    await clerk.post('/partners', { orgCode: 'XIANGYANG', name: '向阳光伏', ...terms });
    const load = (api: AdminClient, kind: string) =>
      importFile(api, `kind=${kind}&partner=XIANGYANG`, fileOf(kind));

    // The changeover. A clerk enters the paying account, and stands in for the partner.
    for (const kind of ['stations', 'earlier-payments', 'own-bills']) await load(platform, kind);
    await approvePayees(approval, (await load(platform, 'payees')).id);
    await load(clerk, 'bills');
    const [{ partnerOrgId }] = await itemsOf(platform, '/partners');
    const [{ platformStationId, projectCompanyId }] = await itemsOf(platform, '/own-stations?search=WY-0001');
    const account = {
      holder: '齐河县瓦屿新能源有限公司',
      accountNo: '990000371425000017',
      bankName: '示例农村商业银行齐河支行',
    };
    const paying = await clerk.post<UnknownBody>(
      `/project-companies/${projectCompanyId}/paying-accounts`,
      account,
    );
    await approval.post(`/bank-accounts/${paying.id}/approve`, { acceptedWarnings: paying.warnings });

    const untilIdle = () => platform.poll<UnknownBody>('/workload', ({ partners }) => partners.length > 0);
    await platform.poll<UnknownBody>('/pushes', ({ items }) => items[0].state === 'IN_PROGRESS');
    await untilIdle();
    const verifications = (await itemsOf(platform, '/partner-bills')).map(({ id, acceptNo }) => ({
      partnerBillId: id,
      acceptNo,
      partnerQueryStatus: 'VERIFIED',
    }));
    await platform.post('/verifications', { verifications });
    await untilIdle();
    const due = `/partners/${partnerOrgId}/due-payment`;
    const { fingerprint } = await platform.poll<UnknownBody>(due, ({ bills }) => bills < 2);
    const paymentOrderId: string = await until(
      'the order',
      30_000,
      async () => (await platform.post<UnknownBody>(due, { fingerprint })).paymentOrderId,
    );

    const path = `/payment-orders/${paymentOrderId}`;
    const { versions, concerns } = await approval.poll<UnknownBody>(path, (one) => one.concerns === null);
    const { paymentOrderVersionId } = versions[0];
    const order: Order = { paymentOrderId, paymentOrderVersionId };
    await approve(
      approval,
      order,
      concerns.reasons.map(({ reason }: UnknownBody) => reason),
    );

    await makePaymentList(treasury, order);
    const list = await treasury.text('GET', `${path}/payment-list?format=csv`);
    expect(list, 'the treasury needs whole numbers').to.contain('9900003714250201634');
    await importFile(
      treasury,
      `kind=results&order=${paymentOrderId}`,
      '合作方站号,账期,交易金额,交易状态\nXY-102,2026-09,160.00,成功\n',
    );
    const bills = await itemsOf(treasury, `${path}/bills`);
    const { orderBillId } = bills.find(({ amount }) => amount === '400.00');
    const results = [
      {
        eventId: 'paid-1',
        outcome: 'PAID',
        orderBillId,
        amount: '400.00',
        paidTime: new Date().toISOString(),
      },
    ];
    await treasury.post(`${path}/payment-results`, { paymentOrderVersionId, results });
    expect(await treasury.get(path)).to.include({ paidAmount: '560.00' });

    const station = `/own-stations/${platformStationId}`;
    const happening = { kind: 'SOLD', newOwner: '李秀兰', fromMonth: '2026-10' };
    await platform.post(`${station}/household-events`, { happening, reason: 'sold' });
    expect(await itemsOf(approval, '/payment-stops')).to.have.nested.property(
      '0.platformStationId',
      platformStationId,
    );
    const [{ id: eventId }] = (await approval.get<UnknownBody>(`${station}/household-events`)).events;
    await approval.post(`/household-events/${eventId}/approve`, {});
    expect(await platform.get(station)).to.include({ householdName: '李秀兰' });

    for (const edit of [{ action: 'TAKE_BACK' }, { action: 'CORRECT', fromMonth: '2026-12' }]) {
      const body = JSON.stringify({ subject: 'OWNER', period: '2026-10', ...edit, reason: 'Not sold' });
      expect((await ask('platform', 'POST', `${API}${station}/history`, body)).body.code).to.equal(
        'DUTY_MISSING',
      );
    }
    const late = await checkFile(
      platform,
      'kind=earlier-payments&partner=XIANGYANG',
      '合作方站号,账期,已付金额\nXY-102,2026-11,50.00\n',
    );
    expect((await ask('platform', 'POST', `${API}/imports/${late}/start`)).body.code).to.equal(
      'CHANGEOVER_ENDED',
    );

    // The platform withdraws its own entries, and only the approval system rejects those of others.
    const card = {
      holder: '李秀兰',
      accountNo: '9900003714250203530',
      bankName: account.bankName,
      fromMonth: '2026-10',
    };
    const ofClerk = await clerk.post<UnknownBody>(`${station}/payees`, { ...card, reason: 'new owner' });
    expect((await ask('platform', 'POST', `${API}/bank-accounts/${ofClerk.id}/reject`)).status).to.equal(403);
    await approval.post(`/bank-accounts/${ofClerk.id}/reject`, {});
    const own = await platform.post<UnknownBody>(`${station}/payees`, card);
    await platform.post(`/bank-accounts/${own.id}/reject`, {});
  }).timeout(120_000);

  it('USR-25 the platform imports stations with their rent plans, but no return as an earlier payment', async () => {
    const platform = clerk.withToken(tokens.platform);
    await clerk.post('/partners', { orgCode: 'BEICHEN', name: '北辰光伏', paymentFlow: 'ENABLED' });
    const ledger =
      '电站编号,户主姓名,项目公司,合作方站号,生效月份,起租日期,到期日期,年租金\nBC-9001,孙德海,丙公司,B-51,2026-07,2026-07-01,2046-06-30,1200\n';
    await confirmImport(
      platform,
      await checkFile(platform, 'kind=stations&partner=BEICHEN', ledger, { RENT_PLANS: 'take' }),
    );
    const { items } = await platform.get<UnknownBody>('/own-stations?search=BC-9001');
    const { rows } = await platform.get<UnknownBody>(`/own-stations/${items[0].platformStationId}/rent-plan`);
    expect(rows).to.have.length(1);

    const returned = '合作方站号,账期,已付金额\nB-51,2026-07,-100.00\n';
    const refusal = await checkFile(platform, 'kind=earlier-payments&partner=BEICHEN', returned).catch(
      String,
    );
    expect(refusal).to.contain('is REFUSED');
  });
});
