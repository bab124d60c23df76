/** `rooftally start` on an office server: the proxy and the service of the manual, and folders of other users. */
import { spawn } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { findFreePort } from '../../src/stack/ports.ts';
import { HOST_NAME, httpsClient } from '../support/api/over-https.ts';
import { makeAuthority } from '../support/servers/certificates.ts';
import { until } from '../support/system/rooftally.ts';
import { spawnRooftally, watchProcess } from '../support/system/served.ts';
import { startAsCompany } from '../support/system/started-rooftally.ts';
import { fromCondaForge, PROJECT_FOLDER, run } from './programs.ts';

const OTHER_USER = 65_534;
const INSTALL = 'docs/operations/install.md';
const HTTPS = 'docs/operations/unattended.md';

function blockOfManual(path: string, language: string): string {
  const page = readFileSync(join(PROJECT_FOLDER, path), 'utf8');
  return page.split(`\`\`\`${language}\n`)[1]!.split('```')[0]!;
}

describe('an office server', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-office-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('RUN-54 systemd accepts the unit without a remark', async () => {
    const unit = join(folder, 'rooftally.service');
    const verify = async (text: string) => {
      writeFileSync(unit, text);
      return (await run('systemd-analyze', ['verify', unit])).stderr;
    };
    expect(await verify(blockOfManual(INSTALL, 'ini'))).to.not.contain('rooftally');
    expect(await verify(blockOfManual(INSTALL, 'ini').replace('KillMode', 'Kill'))).to.contain('rooftally');
  });

  it('RUN-54 through the proxy, a person signs in and makes a change, and nobody else gets the metrics', async () => {
    await using cleanUp = new AsyncDisposableStack();
    const program = join(await fromCondaForge('caddy=2.11'), 'bin/caddy');
    const authority = cleanUp.adopt(makeAuthority(), (made) => made.remove());
    const { certFile, keyFile } = authority.sign('proxy', { dns: [HOST_NAME] });
    const started = await startAsCompany({ environment: { ROOFTALLY_TRUST_PROXY: '1' } });
    cleanUp.defer(async () => void (await started.stop()));
    const port = await findFreePort();
    const site = blockOfManual(HTTPS, 'caddyfile')
      .replace(HOST_NAME, `${HOST_NAME}:${port}`)
      .replace(/tls .*/, `tls ${certFile} ${keyFile}`)
      .replace('127.0.0.1:8080', new URL(started.url).host);
    writeFileSync(
      join(folder, 'Caddyfile'),
      `{\nadmin off\nauto_https off\ndefault_bind 127.0.0.1\n}\n${site}`,
    );
    const caddy = watchProcess(spawn(program, ['run'], { cwd: folder, env: { HOME: folder } }));
    cleanUp.defer(async () => {
      caddy.child.kill();
      await caddy.exited;
    });
    await until(
      'Caddy',
      60_000,
      async () => caddy.output().includes('serving initial') || null,
      async () => caddy.output(),
    );

    const { ask, createFirstAccount } = httpsClient(port, authority.caFile);
    const cookie = await createFirstAccount(started.firstAccountLink!);
    expect(cookie).to.contain('Secure');
    const headers = { cookie: cookie!.split(';')[0]!, 'content-type': 'application/json' };
    const partner = JSON.stringify({ orgCode: 'SUN', name: 'Sun' });
    expect((await ask('/admin/api/v1/partners', { method: 'POST', headers }, partner)).status).to.equal(201);
    expect((await ask('/metrics')).status).to.equal(401);
  });

  it('RUN-53 root does not start on the data of another user', async () => {
    writeFileSync(join(folder, 'start.lock'), '');
    chownSync(join(folder, 'start.lock'), OTHER_USER, OTHER_USER);
    const refused = spawnRooftally(['start', '--data', folder], { ROOFTALLY_PORT: '0' });
    expect(await refused.exited).to.equal(1);
    expect(refused.output()).to.equal(
      `rooftally: ${folder} belongs to another user (uid ${OTHER_USER}); run this command as that user, or take the folder over with: sudo chown -R 0 '${folder}'\n`,
    );
  });

  it('RUN-53 a user gets one sentence for a folder that root has made or used', async () => {
    // The code is loaded as root, because the other user may not be able to read it.
    const asOtherUser = async (...args: string[]) => {
      const script = `import { buildProgram } from './src/cli/program.ts';
        const program = await buildProgram('${args[0]}');
        process.setuid(${OTHER_USER});
        await program.parseAsync(${JSON.stringify(args)}, { from: 'user' }).catch((error) => console.log(error.message));`;
      return (await run(process.execPath, ['-e', script], { env: { ROOFTALLY_PORT: '0' } })).stdout;
    };
    const sentence = (path: string) =>
      `${path} belongs to another user (root); run this command as that user`;
    for (const command of ['start', 'status'])
      expect(await asOtherUser(command, '--data', folder)).to.contain(sentence(folder));
    chmodSync(folder, 0o777);
    mkdirSync(join(folder, 'mysql'), { mode: 0o700 });
    expect(await asOtherUser('start', '--data', folder)).to.contain(sentence(folder));
  });
});
