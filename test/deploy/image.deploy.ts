/** The image, started with the commands and variables that Docker Compose makes of `compose.yaml`. */
import { chownSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { withStore } from '../../src/cli/database.ts';
import { getBlock } from '../support/checks/pages.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { makeMappings, makePartner } from '../support/rows/factory.ts';
import { composeConfig } from '../support/servers/docker-compose.ts';
import { billOf, push, until, untilDone } from '../support/system/rooftally.ts';
import { type Container, startContainer } from './container.ts';
import { getImage, type Image } from './image.ts';
import { PROJECT_FOLDER } from './programs.ts';
import { mysql, type Servers, startServers } from './servers.ts';

const PORT = 8080;
const PASSWORD = 'a long password for tests';
/** Settings in the shell that runs `docker compose up`. There is no admin token, and no key. */
const SHELL = { ROOFTALLY_PUSH_STATIONS_MAX: '3' };

describe('the image, with the services of compose.yaml', () => {
  let image: Image;
  let servers: Servers;
  const containers: Container[] = [];
  let api: Container;
  let url: string;
  let keys: { readonly path: string; readonly folder: string };

  /** Docker gives a new volume the owner of its mount point. */
  function makeVolume(path: string) {
    const folder = mkdtempSync(join(tmpdir(), 'rooftally-volume-'));
    const { uid, gid } = statSync(join(image.root, path));
    chownSync(folder, uid, gid);
    return { path, folder };
  }

  before(async () => {
    image = await getImage();
    servers = await startServers(await mysql('8.4'));
    const { services } = await composeConfig(PROJECT_FOLDER, SHELL);
    keys = makeVolume('/keys');
    const start = async (name: string) => {
      const { command, environment } = services[name]!;
      const container = await startContainer(image, {
        args: command,
        environment: { ...environment, ...servers.addresses },
        mounts: [{ path: '/tmp' }, name === 'key' ? { ...keys, isWritable: true } : keys],
      });
      containers.push(container);
      return container;
    };
    for (const name of ['key', 'migrate']) {
      const step = await start(name);
      expect(await step.exited, step.output()).to.equal(0);
    }
    const serving = [await start('api'), await start('worker'), await start('scheduler')];
    for (const container of serving) await container.untilAnswers(PORT, '/readyz');
    api = serving[0]!;
    url = `http://${api.host}:${PORT}`;
  });
  after(async () => {
    await Promise.all(containers.map((container) => container.stop('SIGKILL')));
    await servers?.stop();
    if (keys !== undefined) rmSync(keys.folder, { recursive: true });
  });

  // The link works only before the other tests store business data.
  it('RUN-33 USR-11 the link in the log of the API leads into the console', async () => {
    const link = new URL(
      await until('the link', 10_000, async () => /http\S+first-account\S+/.exec(api.output())?.[0] ?? null),
    );
    const form = {
      code: link.searchParams.get('code')!,
      name: 'li',
      password: PASSWORD,
      passwordAgain: PASSWORD,
    };
    const created = await fetch(link.origin + link.pathname, {
      method: 'POST',
      headers: { origin: link.origin },
      body: new URLSearchParams(form),
      redirect: 'manual',
    });
    expect(created.headers.get('location')).to.equal('/console/');
    const cookie = created.headers.getSetCookie().map((line) => line.split(';')[0]);
    const read = async (path: string) => {
      const answer = await fetch(url + path, { headers: { cookie: cookie.join('; ') }, redirect: 'manual' });
      expect(answer.status, path).to.equal(200);
      return answer.text();
    };
    await read(/src="([^"]+\.js)"/.exec(await read('/console/'))![1]!);
    expect(await read('/admin/api/v1/me')).to.contain('admin');
    expect(await read('/admin/board/api/queues')).to.contain('BullMQ.bill-station');
  });

  it('RUN-33 a push runs through processes that are not root, with the settings of the shell', async () => {
    const status = readFileSync(`/proc/${api.pid}/status`, 'utf8');
    expect(status).to.match(/^Uid:(\t1000){4}$/m);
    expect(status).to.match(/^CapEff:\t0+$/m);
    const database = { databaseUrl: servers.addresses.DATABASE_URL, databaseTls: null };
    const { key, mappings } = await withStore(database, async (store) => {
      const partner = await makePartner(store);
      return { key: partner.key, mappings: await makeMappings(store, partner.partnerOrgId, 4) };
    });
    const stations = mappings.map(({ partnerStationNo, partnerStationId }) => ({
      partnerStationNo,
      partnerStationId,
      bills: [billOf('2026-09'), billOf('2026-10')],
    }));
    expect((await push(url, key, stations)).status).to.equal(413);
    const { body } = await push(url, key, stations.slice(0, 3));
    expect(body.counts).to.include({ accepted: 6, refused: 0 });
    expect((await untilDone(url, key, body.pushId, 120_000)).state).to.equal('COMPLETE');
  });

  it('RUN-33 BAK-5 the service "backup" writes a daily backup, which the manual’s command restores', async () => {
    const { entrypoint, command, environment } = (await composeConfig(PROJECT_FOLDER, SHELL)).services
      .backup!;
    const { folder } = makeVolume('/backups');
    const mounts = [{ path: '/tmp' }, keys, { path: '/backups', folder, isWritable: true } as const];
    const service = await startContainer(image, {
      command: entrypoint!,
      args: command,
      environment: { ...environment, ...servers.addresses },
      mounts,
    });
    containers.push(service);
    const file = await until(
      'the backup',
      120_000,
      async () => /\/backups\/\S+-daily-\S+/.exec(service.output())?.[0] ?? null,
      async () => service.output(),
    );
    const other = await startServers(await mysql('8.4'), {}, 'restored-servers');
    try {
      const manual = getBlock('docs/operations/backup.md', 'docker compose run', { '/backups/<file>': file });
      const [, program, args] = /run --rm --no-deps --entrypoint (\S+) backup (.+)/.exec(manual)!;
      // The first restore finds an empty database, and the second one data that it must save.
      for (const safetyCopies of [0, 1]) {
        const restore = await startContainer(image, {
          command: [program!],
          args: args!.split(' '),
          environment: { ...environment, ...other.addresses },
          mounts,
        });
        expect(await restore.exited, restore.output()).to.equal(0);
        expect(readdirSync(folder).filter((name) => name.includes('before-restore'))).to.have.length(
          safetyCopies,
        );
      }
      const database = { databaseUrl: other.addresses.DATABASE_URL, databaseTls: null };
      expect(
        await withStore(database, (store) => listTasks(store, { stage: 'bill-station' })),
      ).to.have.length(3);
    } finally {
      await other.stop();
      rmSync(folder, { recursive: true });
    }
  });
});
