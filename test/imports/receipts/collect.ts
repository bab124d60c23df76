/** Starts Rooftally on an empty database, uploads each file, and describes what its import would write. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { createConnection } from 'mysql2/promise';
import { withStore } from '../../../src/cli/database.ts';
import { PROJECT_FOLDER } from '../../../src/cli/folders.ts';
import type { Stack } from '../../../src/stack/embedded-stack.ts';
import { type Answer, type Ask, askUntil, clientOf } from '../../releases/client.ts';
import { addUser, PASSWORD } from '../../support/api/users.ts';
import { TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import { ADMIN_TOKEN } from '../../support/system/rooftally.ts';
import { BARE_ENVIRONMENT, untilStarted, watchProcess } from '../../support/system/served.ts';
import { enterOffices, type Office } from './offices.ts';
import { LIKELY, type Receipts } from './receipts-file.ts';
import { listUploads, type Upload } from './uploads.ts';

const FIXED_DATE = '2026-12-15';
/** These differ between installations. */
const GENERATED = ['reference', 'orderBillId', 'platformStationId', 'projectCompanyId', 'orderNo'];
/** `rentPlan` and `billedMonths` say what is written from these. */
const PLAN_DETAIL =
  /^(firstDay|lastDay|term|endedOn|firstRent|panels|panelPrice|yearlyRent|monthlyRent)[0-9]*$/;

export async function collectReceipts({ databaseUrl, redisUrl }: Stack): Promise<Receipts> {
  const name = `rooftally_test_${randomBytes(6).toString('hex')}`;
  const server = await createConnection(databaseUrl);
  await server.query(`CREATE DATABASE ${name} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  const env = {
    ...BARE_ENVIRONMENT,
    FIXED_DATE,
    DATABASE_URL: Object.assign(new URL(databaseUrl), { pathname: `/${name}` }).href,
    REDIS_URL: redisUrl,
    ROOFTALLY_REDIS_PREFIX: name.replaceAll('_', '-'),
    ROOFTALLY_HOST: '127.0.0.1',
    ROOFTALLY_PORT: '0',
    ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
    ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
  };
  const args = [
    '--import',
    import.meta.resolve('./fixed-date.ts'),
    join(PROJECT_FOLDER, 'src/cli/main.ts'),
    'serve',
  ];
  const served = watchProcess(spawn(process.execPath, args, { env }));
  try {
    return await uploadAll(await untilStarted(served), env.DATABASE_URL);
  } finally {
    served.child.kill('SIGKILL');
    await served.exited;
    await server.query(`DROP DATABASE ${name}`).finally(() => server.end());
  }
}

async function uploadAll(url: string, databaseUrl: string): Promise<Receipts> {
  const { ask } = clientOf({ url, adminToken: ADMIN_TOKEN, userPassword: PASSWORD });
  await withStore({ databaseUrl, databaseTls: null }, async (store) => {
    for (const name of ['lin', 'wang']) await addUser(store, name, ['admin', 'clerk']);
  });
  const offices = await enterOffices(ask);
  const requests = listUploads().flatMap((upload) => [
    { ...upload, query: '' },
    ...(upload.answers ? [] : [{ ...upload, name: upload.name + LIKELY, query: '&answers=likely' }]),
  ]);
  const receipts = new Map(requests.map(({ name }) => [name, [] as string[]]));
  // An upload replaces the questions of an earlier one of its kind, so those of one kind take turns.
  await Promise.all(
    [...Map.groupBy(requests, ({ kind }) => kind).values()].map(async (ofKind) => {
      for (const one of ofKind)
        receipts.set(one.name, await check(ask, one, offices[one.partner ?? ''], one.query));
    }),
  );
  return receipts;
}

/** Each upload is declined, so none depends on another. @returns a line for each row, question and warning */
async function check(ask: Ask, upload: Upload, office: Office | undefined, query: string): Promise<string[]> {
  const { kind, file, answers } = upload;
  const sent = kind === 'results' ? filledIn(file, office!) : file;
  const path = `/imports/${(await ask(`/imports?kind=${kind}${subjectOf(upload, office)}${query}`, sent)).id}`;
  if (answers) await ask(`${path}/checks`, { answers });
  const { state, refusal, questions, warnings } = await askUntil(
    ask,
    path,
    (one) => one.state !== 'CHECKING',
  );
  const rows =
    state === 'CHECKED'
      ? (await ask(`${path}/rows?limit=200`)).items.map(describeRow)
      : [`FILE ${state} ${refusal?.code}`];
  await ask(`${path}/decline`, {});
  return [
    ...rows,
    ...questions.map(describeQuestion).sort(),
    ...warnings.map((text: string) => `WARNING ${text}`).sort(),
  ];
}

function describeQuestion({ code, rows, answer, items = [] }: Answer): string {
  const asked = items.map(
    ({ heading, value }: Answer) => ` [${heading}${value === null ? '' : `: ${value}`}]`,
  );
  return `QUESTION ${code} rows=${rows} answer=${answer}${asked.join('').replaceAll('\n', '; ')}`;
}

function subjectOf({ kind, partner }: Upload, office: Office | undefined): string {
  if (partner === null || kind === 'paying-accounts') return '';
  if (kind === 'results') return `&order=${office!.orderNo}`;
  return kind === 'bank-lines' ? `&account=${office!.accountId}` : `&partner=${partner}`;
}

/** In the samples, `RT000000000001` stands for the first reference, and `2099-12-31` for today. */
function filledIn(file: Buffer, { references }: Office): Buffer {
  const text = file
    .toString('latin1')
    .replace(/RT0{11}([1-4])/g, (_, no) => references[no - 1]!)
    .replaceAll('2099-12-31', FIXED_DATE);
  return Buffer.from(text, 'latin1');
}

/** Messages are left out, because rewording them changes no stored value. */
function describeRow({ outcome, code, amount, values, changes }: Answer): string {
  if (outcome === 'REFUSED' || outcome === 'UNCHANGED') return `${outcome} ${code ?? ''}`.trim();
  const changed = Object.entries<string[]>(changes ?? {}).map(([name, [, after]]) => [name, after]);
  const fields = Object.entries({ ...values, ...Object.fromEntries(changed), ...(amount && { amount }) })
    .filter(([name]) => !GENERATED.includes(name) && !PLAN_DETAIL.test(name))
    .map(([name, value]) => `${name}=${value}`.replaceAll('\n', '; '));
  return [outcome, ...fields.sort()].join(' ').trim();
}
