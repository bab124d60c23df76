/** A company's first months from the command line and the API, on the real `rooftally start`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { importCommand } from '../../src/cli/commands/import.ts';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { getBlock } from '../support/checks/pages.ts';
import { runShell, writeProgram } from '../support/servers/shell.ts';
import { runCommand } from '../support/system/commands.ts';
import { ADMIN_TOKEN, askControlOrThrow, until } from '../support/system/rooftally.ts';
import {
  START_DEADLINE_MS,
  type StartedRooftally,
  startAsCompany,
} from '../support/system/started-rooftally.ts';

describe('imports: the first months on the command line', function () {
  this.timeout(START_DEADLINE_MS);
  let folder: string;
  let rooftally: StartedRooftally;

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-first-month-'));
    rooftally = await startAsCompany({ environment: { ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN } });
    // Replaces npx, and points the commands at the data folder of this test.
    writeProgram(folder, 'npx', `shift\nexec node bin/rooftally.mjs "$@" --data "${rooftally.dataFolder}"`);
  });
  after(async () => {
    await rooftally?.stop();
    rmSync(folder, { recursive: true });
  });

  const shell = (script: string) =>
    runShell(script, {
      cwd: PROJECT_FOLDER,
      programs: folder,
      environment: { ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN },
    });
  const importText = (kind: string, text: string, options = '') => {
    writeFileSync(join(folder, 'file.csv'), text);
    const server = `--url ${rooftally.url} --token ${ADMIN_TOKEN}`;
    return runCommand(importCommand(), `${kind} ${join(folder, 'file.csv')} ${server} ${options}`);
  };
  const untilPaid = (month: string, amounts: readonly string[]) =>
    until(`${month} to be paid`, 60_000, async () => {
      const { items } = await askControlOrThrow(
        rooftally.url,
        'GET',
        `/partner-bills?billYearMonth=${month}`,
      );
      const paid = items.map((bill: { paidAmount: string }) => bill.paidAmount).sort();
      return String(paid) === String(amounts) || null;
    });

  it('IMP-6 the lines of the manual lead from an empty database to a paid month, and a second month follows', async () => {
    const lines = getBlock('docs/operations/imports.md', 'make-order.mjs', {
      'http://127.0.0.1:8080': rooftally.url,
    });
    const output = await shell(lines);
    expect(output).to.contain('3 new, 0 changed, 0 unchanged, 0 refused; new and changed: ¥1390.09');
    await untilPaid('2026-10', ['1086.07', '131.88', '172.14']);

    await importText('own-bills', '站号,账期,租金\nWY-0001,202611,100\nWY-0002,202611,200\n', '--yes');
    const bills = '合作方站号,账期,本月到手\nXY-101,2026-11,100\nXY-102,2026-11,200\n';
    const partner = '--partner XIANGYANG';
    expect((await importText('bills', bills, `${partner} --yes`)).exitCode).to.equal(1);
    expect((await importText('bills', bills, `${partner} --column 本月到手=rent --yes`)).exitCode).to.equal(
      0,
    );
    const order = (
      await shell(
        `${lines.match(/^export .*\n/gm)!.join('')}node examples/first-month/make-order.mjs ${rooftally.url} XIANGYANG 2026-11`,
      )
    ).trim();
    const results = '合作方站号,账期,金额\nXY-101,2026-11,100\nXY-102,2026-11,200\n';
    const unstated = await importText('results', results, `--order ${order} --yes`);
    expect([unstated.exitCode, unstated.lines.join()]).to.satisfy(
      ([code, text]: [number, string]) => code === 1 && text.includes('--all-paid'),
    );
    expect((await importText('results', results, `--order ${order} --all-paid --yes`)).exitCode).to.equal(0);
    await untilPaid('2026-11', ['100.00', '200.00']);
    await shell('npx rooftally verify');
  });

  it('IMP-7 the command prints a question with its flags, and --answer settles it', async () => {
    const file = '电站编号,户主姓名\nQ-01,甲\nQ-1,乙\n';
    const open = await importText('stations', file);
    expect(open.exitCode).to.equal(1);
    expect(open.lines.join()).to.contain('[ ] --answer SIMILAR_NUMBER=take');
    expect((await importText('stations', file, '--answer SIMILAR_NUMBER=take')).exitCode).to.equal(0);
  });

  it('IMP-6 IMP-18 the command imports rent plans from a chosen first month', async () => {
    const file = '站号,起租日期,租期,组件块数,单价\nWY-0001,2020-01-01,5年,62,35\n';
    const { exitCode, lines } = await importText(
      'rent-plans',
      file,
      '--first-month 2024-11 --answer PRICE_UNIT=year --yes',
    );
    expect(exitCode).to.equal(0);
    expect(lines.join('\n'))
      .to.contain('2024-12: 1 row ¥180.83')
      .and.to.match(/Imported .*¥361\.66/);
  });

  it('IMP-6 without --yes nothing changes; a refused row gives the exit code 1, and no control character is printed', async () => {
    const file = '电站编号,户主姓名,颜色\nNEW-1,甲,\u001b[2Jred\n,乙,blue\n';
    const checked = await importText('stations', file, '--answer UNEXPLAINED=take');
    expect(checked.exitCode).to.equal(1);
    expect(checked.lines.join('\n'))
      .to.contain('row 3: ')
      .and.to.contain('add --yes')
      .and.not.to.contain('\u001b');
    const imported = await importText('stations', file, '--answer UNEXPLAINED=take --yes');
    expect(imported.exitCode).to.equal(1);
    expect(imported.lines.join('\n'))
      .to.contain('already uploaded')
      .and.to.match(/Imported .*: 1 new, .* 1 refused/);
  });
});
