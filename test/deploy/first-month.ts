/** The first month of the manual, from an empty database to the payment, with the command line. */
import { expect } from 'chai';
import { ADMIN_TOKEN, askControlOrThrow, until } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT } from '../support/system/served.ts';
import { run } from './programs.ts';

const EXAMPLE = 'examples/first-month';
const PARTNER = { orgCode: 'XIANGYANG', name: '向阳光伏', paymentFlow: 'ENABLED' };
const MONTH = '2026-10';

/**
 * Fails unless all three bills are paid in the end.
 * @param installation its data folder, or the settings that name its database
 */
export async function payFirstMonth(url: string, installation: string | object): Promise<void> {
  const [options, settings] =
    typeof installation === 'string' ? [['--data', installation], {}] : [[], installation];
  const tokenOf = async (name: string) => {
    const args = ['src/cli/main.ts', 'tokens', 'create', name, ...options];
    return (await run(process.execPath, args, { env: { ...BARE_ENVIRONMENT, ...settings } })).stdout.trim();
  };
  const tokens = { SUBMITTER_TOKEN: await tokenOf('submitter'), APPROVER_TOKEN: await tokenOf('approver') };
  const node = (...args: string[]) =>
    run(process.execPath, args, { env: { ...BARE_ENVIRONMENT, ...tokens } });
  const server = ['--url', url, '--token', ADMIN_TOKEN];
  const importFile = (kind: string, ...options: string[]) =>
    node('src/cli/main.ts', 'import', kind, `${EXAMPLE}/${kind}.csv`, '--yes', ...server, ...options);

  await askControlOrThrow(url, 'POST', '/partners', PARTNER);
  await importFile('stations', '--partner', PARTNER.orgCode);
  await importFile('own-bills');
  await importFile('bills', '--partner', PARTNER.orgCode);
  const order = await node(`${EXAMPLE}/make-order.mjs`, url, PARTNER.orgCode, MONTH);
  await importFile('results', '--order', order.stdout.trim());

  const paid = await until('the month to be paid', 60_000, async () => {
    const { items } = await askControlOrThrow(url, 'GET', `/partner-bills?billYearMonth=${MONTH}`);
    const amounts: string[] = items.map((bill: { paidAmount: string }) => bill.paidAmount);
    return amounts.every((amount) => Number(amount) > 0) ? amounts : null;
  });
  expect(paid).to.have.members(['131.88', '172.14', '1086.07']);
}

/** The lines of a log with the level `warn` or above. */
export function warningsIn(output: string): string[] {
  return output.split('\n').filter((line) => /"level":("(warn|error|fatal)"|[456]0)/.test(line));
}
