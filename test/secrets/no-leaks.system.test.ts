/** A month with known account numbers on the real `rooftally start`, and then a new key for its data folder. */

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { readSecretKeys } from '../../config/config.ts';
import { createApproverToken } from '../../examples/errands/second-parties.ts';
import { ROUTES } from '../../src/api/routes.ts';
import { rotateKeyCommand } from '../../src/cli/commands/rotate-key.ts';
import { findGeneratedKey, secretKeyFile } from '../../src/cli/data-folder.ts';
import { withStore } from '../../src/cli/database.ts';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import type { UserRole } from '../../src/domain/users/user-role.ts';
import { openNumber } from '../../src/store/payees/account-numbers.ts';
import { ACCOUNT_NUMBERS } from '../../src/store/secrets/stored-texts.ts';
import type { Store } from '../../src/store/store.ts';
import { xlsxOf } from '../files/write-files.ts';
import { ADDRESS, NEW_ID, NEW_PHONE, NOTE, PHONE } from '../register/register-set-up.ts';
import type { UnknownBody } from '../support/api/answer-types.ts';
import { listPaths } from '../support/api/routes.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { cardNo } from '../support/rows/payees.ts';
import { runCommand } from '../support/system/commands.ts';
import { ADMIN_TOKEN, until } from '../support/system/rooftally.ts';
import {
  START_DEADLINE_MS,
  type StartedRooftally,
  startAsCompany,
} from '../support/system/started-rooftally.ts';
import { findInDatabase, findNumbers, firstTexts } from './find-numbers.ts';

const [FIRST, SECOND, THIRD, REFUSED, PAYING] = [1, 2, 3, 4, 5].map(cardNo) as [
  string,
  string,
  string,
  string,
  string,
];
const ID = '371425196503125678';
const NUMBERS = [FIRST, SECOND, THIRD, REFUSED, PAYING, ID, NEW_ID, PHONE, NEW_PHONE, ADDRESS, NOTE];
const ENVIRONMENT = { ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN, ROOFTALLY_LOG_LEVEL: 'debug' };
const AS_ADMIN_TOKEN = { authorization: `Bearer ${ADMIN_TOKEN}` };
const DEADLINE_MS = 120_000;

describe('secrets: a month with known account numbers', function () {
  this.timeout(START_DEADLINE_MS);
  let dataFolder: string;
  let rooftally: StartedRooftally;
  let orderId: string;
  const users = new Map<UserRole, Record<string, string>>();

  const inDatabase = <T>(work: (store: Store) => Promise<T>) =>
    withStore({ databaseUrl: rooftally.databaseUrl, databaseTls: null }, work);

  async function get(
    path: string,
    headers: Record<string, string>,
  ): Promise<{ status: number; bytes: Buffer }> {
    const response = await fetch(`${rooftally.url}/admin${path}`, { headers });
    return { status: response.status, bytes: Buffer.from(await response.arrayBuffer()) };
  }

  /** Without a body it reads. */
  async function ask(
    path: string,
    body?: object | string,
    headers: Record<string, string> = AS_ADMIN_TOKEN,
  ): Promise<UnknownBody> {
    const sent = Buffer.isBuffer(body)
      ? new Uint8Array(body)
      : typeof body === 'string'
        ? body
        : JSON.stringify(body);
    const init = body === undefined ? { headers } : { headers, method: 'POST', body: sent };
    const response = await fetch(`${rooftally.url}/admin/api/v1${path}`, init);
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.json();
  }

  const untilShown = (path: string, isReached: (shown: UnknownBody) => boolean) =>
    until(path, DEADLINE_MS, async () => {
      const shown = await ask(path);
      return isReached(shown) ? shown : null;
    });

  async function runImport(query: string, file: string | Buffer, answers?: object): Promise<UnknownBody> {
    const { id } = await ask(`/imports?${query}`, file);
    if (answers) await ask(`/imports/${id}/checks`, { answers });
    await untilShown(`/imports/${id}`, ({ state }) => state !== 'CHECKING');
    await ask(`/imports/${id}/start`, {});
    return untilShown(`/imports/${id}`, ({ state }) => state !== 'RUNNING');
  }

  async function importPayees(
    kind: string,
    file: string | Buffer,
    created: number,
    answers?: object,
  ): Promise<void> {
    const { id, rows } = await runImport(`kind=${kind}&partner=XIANGYANG`, file, answers);
    expect(rows).to.include({ CREATED: created, REFUSED: 1 });
    const { shown } = await ask(`/imports/${id}/payees`);
    await ask(
      `/imports/${id}/payees/approve`,
      { shown, acceptedWarnings: ACCOUNT_WARNINGS },
      users.get('clerk'),
    );
    await untilShown(`/imports/${id}/payees`, ({ waiting }) => waiting === 0);
  }

  async function enterAccounts(): Promise<void> {
    await ask('/partners', {
      orgCode: 'XIANGYANG',
      name: '向阳光伏',
      paymentFlow: 'ENABLED',
      paysToPayees: true,
    });
    const stations = [
      '电站编号,户主姓名,身份证号,项目公司,合作方站号,生效月份,收款户名,收款账号,开户行',
      `WY-1,程文斌,,瓦屿新能源,XY-1,2026-01,程文斌,${FIRST},邮储银行`,
      `WY-2,胡桂英,${ID},瓦屿新能源,XY-2,2026-01,,,`,
      `WY-3,孙立,,瓦屿新能源,XY-3,2026-01,,,`,
      `WY-4,赵,四,${ID},瓦屿新能源,XY-4,2026-01,赵四,${REFUSED},邮储银行`,
    ];
    await importPayees('stations', stations.join('\n'), 3);
    const rows = [
      [`付款账号 ${PAYING}`],
      ['电站编号', '户名', '账号', '开户行', '身份证号'],
      ['WY-2', '胡桂英', SECOND, '邮储银行', ID],
      ['WY-3', '孙立', THIRD, '邮储银行', ID],
      ['WY-4', REFUSED, '赵四', '邮储银行', ID],
    ];
    // The title with the paying account is asked about.
    await importPayees('payees', await xlsxOf([{ rows }]), 2, { UNEXPLAINED: 'take' });
    const [company] = (await ask('/project-companies')).items;
    const account = {
      holder: '瓦屿新能源',
      accountNo: PAYING,
      bankName: '建设银行',
      reason: `开户 ${PAYING}`,
    };
    const { id } = await ask(`/project-companies/${company.projectCompanyId}/paying-accounts`, account);
    await ask(`/bank-accounts/${id}/approve`, { acceptedWarnings: ACCOUNT_WARNINGS }, users.get('clerk'));
  }

  async function enterDetails(): Promise<void> {
    const ledger = `电站编号,身份证号,联系电话,地址\nWY-1,${NEW_ID},${PHONE},${ADDRESS}\nWY-2,${ID},${PHONE}/${NEW_PHONE},${ADDRESS}`;
    expect((await runImport('kind=stations&answers=review', ledger)).rows.CHANGED).to.equal(2);
    const [{ platformStationId }] = (await ask('/bank-accounts?kind=PAYEE')).items;
    const path = `/own-stations/${platformStationId}/register`;
    await ask(path, { phone: NEW_PHONE, note: NOTE, reason: `原号码 ${PHONE}` });
    expect((await ask(`${path}/reveal`, {})).note).to.equal(NOTE);
  }

  async function payMonth(): Promise<void> {
    const bills = [
      '合作方站号,账期,租金,卡号',
      ...[FIRST, SECOND, THIRD].map((card, at) => `XY-${at + 1},2026-10,100,${card}`),
    ];
    await runImport('kind=own-bills&partner=XIANGYANG', bills.join('\n'));
    const shifted = `合作方站号,账期,租金,卡号,备注\nXY-9,2026-10,1,000.00,${REFUSED},x`.split('\n');
    await runImport(
      'kind=bills&partner=XIANGYANG',
      [shifted[0], ...bills.slice(1).map((line) => `${line},无`), shifted[1]].join('\n'),
    );
    const script = join(PROJECT_FOLDER, 'examples/first-month/make-order.mjs');
    await promisify(execFile)(process.execPath, [script, rooftally.url, 'XIANGYANG', '2026-10'], {
      env: { SUBMITTER_TOKEN: ADMIN_TOKEN, APPROVER_TOKEN: await inDatabase(createApproverToken) },
    });
    const [order] = (await ask('/payment-orders')).items;
    orderId = order.id;
    const { paymentOrderVersionId, items } = await ask(`/payment-orders/${orderId}/bills`);
    await ask(`/payment-orders/${orderId}/payment-list`, { paymentOrderVersionId });
    const results = [
      '合作方站号,账期,收款账号,交易金额,交易状态,失败原因',
      `XY-1,2026-10,${FIRST},100,成功,`,
      `XY-2,2026-10,${SECOND},100,失败,账户${SECOND}已销户`,
    ];
    expect((await runImport(`kind=results&order=${orderId}`, results.join('\n'))).rows.CREATED).to.equal(2);
    const { orderBillId } = items.find((bill: UnknownBody) => bill.partnerStationNo === 'XY-3');
    const failure = { eventId: 'bank-1', outcome: 'FAILED', orderBillId, reason: `card ${THIRD} is frozen` };
    await ask(`/payment-orders/${orderId}/payment-results`, { paymentOrderVersionId, results: [failure] });
  }

  before(async () => {
    dataFolder = mkdtempSync(join(tmpdir(), 'rooftally-secrets-'));
    rooftally = await startAsCompany({ dataFolder, environment: ENVIRONMENT });
    for (const role of ['viewer', 'clerk'] as const)
      users.set(role, signedInAs(ADMIN_TOKEN, await inDatabase((store) => addUser(store, role, [role]))));
    await enterAccounts();
    await enterDetails();
    await payMonth();
  });
  after(async () => {
    await rooftally?.stop();
    rmSync(dataFolder, { recursive: true, force: true });
  });

  it('SEC-1 SEC-2 SEC-3 SEC-5 REG-5 no number is in an answer to a viewer, in the database or in the log', async () => {
    // The list has results, so its download must be confirmed.
    const listPath = `/api/v1/payment-orders/${orderId}/payment-list?again=true`;
    const list = await get(listPath, users.get('clerk')!);
    expect(await findNumbers(list.bytes, NUMBERS), 'the clerk’s payment list').to.include.members([
      FIRST,
      THIRD,
    ]);
    const paths = await inDatabase(async (store) => {
      const all = ['/board/api/queues?activeQueue=import&status=completed'];
      for (const { address, file } of ROUTES.filter((route) => route.address.startsWith('GET ')))
        for (const path of await listPaths(store, address.slice('GET '.length), []))
          all.push(
            ...[path, ...(file === undefined ? [] : [`${path}?format=xlsx`])].map((one) => `/api/v1${one}`),
          );
      return all;
    });
    const masked = await get(listPath, users.get('viewer')!);
    expect([masked.status, await findNumbers(masked.bytes, NUMBERS)]).to.deep.equal([200, []]);
    let answered = '';
    for (const path of paths) {
      const { status, bytes } = await get(path, users.get('viewer')!);
      expect([status < 500, await findNumbers(bytes, NUMBERS)], path).to.deep.equal([true, []]);
      if (status === 200) answered += bytes;
    }
    expect(answered, 'Bull Board').to.contain('"queues":');
    expect(answered)
      .to.contain(`账户****${SECOND.slice(-4)}已销户`)
      .and.to.contain(`card ****${THIRD.slice(-4)} is`);
    expect(await inDatabase((store) => findInDatabase(store, NUMBERS))).to.deep.equal([]);
    const log = readFileSync(join(dataFolder, 'rooftally.log'));
    expect(String(log)).to.contain('/imports');
    expect(await findNumbers(Buffer.concat([log, Buffer.from(rooftally.output())]), NUMBERS)).to.deep.equal(
      [],
    );
  });

  it('SEC-6 the data folder gets a new key, which the command uses only once Rooftally has it', async () => {
    const rotate = (options = '') => runCommand(rotateKeyCommand(), `--data ${dataFolder} ${options}`);
    const { name } = findGeneratedKey(dataFolder)!;
    expect((await rotate('--new-key')).lines.join()).to.contain('restart Rooftally');
    expect(await rotate().catch(String)).to.contain('Nothing was changed');
    await rooftally.stop();
    rooftally = await startAsCompany({ dataFolder, environment: ENVIRONMENT });
    const { lines, exitCode } = await rotate();
    expect([exitCode, lines.at(-1)]).to.satisfy(
      ([code, line]: [number, string]) => code === 0 && line.includes(`you may now remove "${name}"`),
    );
    const keys = readSecretKeys(readFileSync(secretKeyFile(dataFolder), 'utf8').split('\n')[0]);
    await inDatabase(async (store) => {
      // No value needs the old key. The running process still has it, and notes its name (SEC-9).
      expect(await findInDatabase(store, [`:${name}:`, `"${name}"`])).to.deep.equal(['used_key.name']);
      const accounts = await firstTexts(store, ACCOUNT_NUMBERS);
      expect(accounts.map(({ text }) => openNumber(keys, text!))).to.have.members([
        FIRST,
        SECOND,
        THIRD,
        PAYING,
      ]);
    });
  });
});
