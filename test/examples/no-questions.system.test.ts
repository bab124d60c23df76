/** A file with known columns and plausible values, which adds to the books or equals them, asks nothing. */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect } from 'chai';
import { ensurePartner } from '../../examples/demo/load-example.ts';
import { EXAMPLES_FOLDER, type PartnerSeed, readSeeds } from '../../examples/demo/seeds.ts';
import { importsOn } from '../support/api/imports.ts';
import { TEST_KEYS } from '../support/rows/payees.ts';
import {
  approvePublished,
  ask,
  listPushedBills,
  openPayments,
  type Payments,
  submitAll,
  verify,
} from '../support/worlds/payments.ts';

const XIANGYANG = { orgCode: 'XIANGYANG', name: '向阳光伏', paymentFlow: 'ENABLED' };

describe('the spreadsheets in examples/', () => {
  let world: Payments;
  let imported: string[];

  beforeEach(async () => {
    world = await openPayments();
    world.store.secretKeys = TEST_KEYS;
    imported = [];
  });
  afterEach(() => world.close());

  /** Without presets and answers. The second upload is only checked, against the books that the first has written. */
  async function importFile(path: string, query = '', kind = basename(path, '.csv')): Promise<void> {
    const imports = importsOn(world.plane, world.engine);
    const upload = async () => {
      const checked = await imports.check(`kind=${kind}&${query}`, readFileSync(join(EXAMPLES_FOLDER, path)));
      expect([checked.state, checked.questions, checked.refusals], path).to.deep.equal(['CHECKED', [], []]);
      return checked;
    };
    const done = await imports.start((await upload()).id);
    expect([done.state, done.rows.REFUSED, done.rows.CREATED > 0], path).to.deep.equal(['DONE', 0, true]);
    await upload();
    imported.push(path);
  }

  const expectAllOf = (folder: string) =>
    expect(imported).to.have.members(globSync(`${folder}/*.{csv,xls,xlsx}`, { cwd: EXAMPLES_FOLDER }));

  it('IMP-6 the demo’s files ask nothing', async function () {
    this.timeout(180_000);
    for (const partner of readSeeds<PartnerSeed>('partners')) await ensurePartner(world.store, partner);
    await importFile('files/stations.csv');
    await importFile('files/mappings.csv', 'partner=HEGUANG');
    await importFile('files/own-bills.csv');
    await importFile('files/nuanyan-2026-10.csv', 'partner=NUANYAN', 'bills');
    expectAllOf('files');
  });

  it('IMP-6 the files of a first month ask nothing', async () => {
    const { partnerOrgId } = await ask(world, '/partners', XIANGYANG);
    await importFile('first-month/stations.csv', 'partner=XIANGYANG');
    await importFile('first-month/own-bills.csv');
    await importFile('first-month/bills.csv', 'partner=XIANGYANG');
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    await verify(world, await listPushedBills(world.store, partnerOrgId));
    const submit = await submitAll(world, { partnerOrgId, months: ['2026-10'] });
    await world.drain(partnerOrgId);
    await approvePublished(world, submit);
    await ask(world, `/payment-orders/${submit.orderId}/payment-list`, {
      paymentOrderVersionId: submit.versionId,
    });
    await importFile('first-month/results.csv', `order=${submit.orderId}`);
    expectAllOf('first-month');
  });

  it('IMP-6 the files of a move from the Java system ask nothing', async () => {
    const terms = { paymentBasis: 'PROPOSAL', paymentCycle: 'LAST_QUARTER', paysToPayees: true };
    await ask(world, '/partners', { ...XIANGYANG, ...terms });
    for (const kind of ['stations', 'payees', 'earlier-payments', 'own-bills', 'bills'])
      await importFile(`from-java/${kind}.csv`, 'partner=XIANGYANG');
    expectAllOf('from-java');
  });

  it('IMP-6 no other folder has a spreadsheet', () => {
    const folders = globSync('**/*.{csv,xls,xlsx}', { cwd: EXAMPLES_FOLDER }).map(
      (path) => path.split('/')[0],
    );
    expect([...new Set(folders)]).to.have.members(['files', 'first-month', 'from-java']);
  });
});
