/** Paying accounts from a file, the template of their bank, and the approval of several accounts. */
import { expect } from 'chai';
import { BANK_PRESETS } from '../../src/domain/payments/lists/bank-presets.ts';
import { makePropStation } from '../support/rows/factory.ts';
import { cardNo } from '../support/rows/payees.ts';
import { type PayeesWorld, startPayeesWorld } from './payees-set-up.ts';

describe('payees: the accounts of many companies', () => {
  let world: PayeesWorld;
  let serial = 0;
  before(async () => {
    world = await startPayeesWorld();
  });
  after(() => world.stop());

  const newCompany = async (name = `屋顶公司${++serial}`): Promise<string> =>
    (await world.plane.ask('POST', '/project-companies', { projectCompanyName: name })).body.projectCompanyId;
  const enter = async (id: string, bankName: string, accountNo = `3700166${100_001 + ++serial}`) =>
    (
      await world.post('li', `/project-companies/${id}/paying-accounts`, {
        holder: '屋顶',
        accountNo,
        bankName,
      })
    ).body.id as string;
  const save = async (id: string, sheetName: string, isOfBank?: boolean) => {
    const body = { ...BANK_PRESETS.CCB, sheetName, isOfBank };
    expect((await world.plane.ask('PUT', `/bank-accounts/${id}/template`, body)).status).to.equal(200);
  };
  const sheetsOf = (...ids: string[]) =>
    Promise.all(ids.map(async (id) => (await world.get(`/bank-accounts/${id}/template`)).layout?.sheetName));

  it('PYE-10 a file enters paying accounts as a person does, and they wait for another one', async () => {
    for (const name of ['甲公司', '乙公司', '丙公司']) await newCompany(name);
    const lines = [
      '项目公司,账号,户名,开户银行,支行',
      '甲公司,37001660001234501,,建设银行,潍坊支行',
      '乙公司,37001660001234502,别的公司,建设银行,建设银行临沂支行',
      '甲公司,37001660001234503,,建设银行,',
      '丙公司,123,,建设银行,',
      '丁公司,37001660001234504,,建设银行,',
    ];
    const { id } = await world.importFile('li', 'paying-accounts', lines);
    const rows = await world.imports.rowsOf(id);
    expect(rows.map((row) => row.code ?? row.outcome)).to.deep.equal([
      'CREATED',
      'CREATED',
      'REPEATED_IN_FILE',
      'INVALID_FIELD',
      'NO_SUCH_COMPANY',
    ]);
    expect(JSON.stringify([rows, await world.get(`/imports/${id}`)])).not.to.contain('3700166000');
    const [second, first] = (await world.get(`/bank-accounts?importId=${id}`)).items;
    expect(first).to.include({
      kind: 'PAYING',
      status: 'WAITING',
      holder: '甲公司',
      bankName: '建设银行潍坊支行',
    });
    expect(second).to.deep.include({ bankName: '建设银行临沂支行', warnings: ['OTHER_HOLDER'] });
    expect((await world.decideImport('li', id, 'approve')).status).to.equal(403);
    await world.decideImport('wang', id, 'approve');
    expect(await world.finishDecision(id)).to.include({ decided: 1, leftOut: 1 });
    expect((await world.importFile('li', 'paying-accounts', lines)).rows).to.include({
      CREATED: 0,
      CHANGED: 0,
    });
    expect((await world.upload('operator', 'paying-accounts', lines)).status).to.equal(403);
  });

  it('PYE-11 accounts are approved together, except one’s own and those with a warning that was not accepted for them', async () => {
    const payee = async (person: 'li' | 'wang', holder: string) => {
      const station = await makePropStation(world.store, { household_name: '杨桂英' });
      const body = { holder, accountNo: cardNo(++serial), bankName: '建设银行' };
      return (await world.post(person, `/own-stations/${station}/payees`, body)).body.id as string;
    };
    const warned = ['OTHER_HOLDER'];
    const versions = [
      { id: await payee('li', '杨桂英') },
      { id: await enter(await newCompany(), '招商银行'), acceptedWarnings: warned },
      { id: await payee('li', '别人') },
      { id: await payee('wang', '杨桂英') },
    ];
    const approve = (person: 'admin-token' | 'operator' | 'wang') =>
      world.post(person, '/bank-account-approvals', { versions });
    expect([(await approve('admin-token')).status, (await approve('operator')).status]).to.deep.equal([
      403, 403,
    ]);
    expect((await approve('wang')).body).to.deep.equal({ approved: 2 });
    const { items } = await world.get('/bank-accounts?limit=4');
    expect(items.map(({ status }: { status: string }) => status).reverse()).to.deep.equal([
      'APPROVED',
      'APPROVED',
      'WAITING',
      'WAITING',
    ]);
    expect((await approve('wang')).body).to.deep.equal({ approved: 0 });
  });

  it('TRF-13 the template of a bank serves its present and later accounts, and an account’s own one wins', async () => {
    const [ownCompany, ownNo] = [await newCompany(), '37001660009999901'];
    const first = await enter(await newCompany(), '中国农业银行潍坊支行');
    const second = await enter(await newCompany(), '农行临沂支行');
    const own = await enter(ownCompany, '农业银行', ownNo);
    const elsewhere = await enter(await newCompany(), '交通银行');
    await save(own, 'own');
    await save(first, 'bank', true);
    const later = await enter(await newCompany(), '农业银行德州支行');
    expect(await sheetsOf(first, second, later, own, elsewhere)).to.deep.equal([
      'bank',
      'bank',
      'bank',
      'own',
      undefined,
    ]);

    await save(second, 'newer', true);
    await save(second, 'alone');
    const renamed = await enter(ownCompany, '农业银行济南支行', ownNo);
    const last = await enter(await newCompany(), '农业银行');
    expect(await sheetsOf(first, second, later, renamed, last)).to.deep.equal([
      'newer',
      'alone',
      'newer',
      'own',
      'newer',
    ]);
  });

  it('STN-7 a file of stations names its unknown partners, and is taken whole once they are created by name', async () => {
    const lines = [
      '电站编号,项目公司,合作方',
      'A1,戊公司,晴耕',
      'A2,己公司,向阳',
      'A3,己公司,晴耕',
      `A4,己公司,${cardNo(1)}`,
    ];
    const checked = await world.imports.drain(await world.upload('operator', 'stations', lines));
    expect(checked.unknownPartners).to.deep.equal(['晴耕', '向阳']);
    const create = (name: string) => world.plane.ask('POST', '/partners', { name });
    for (const name of checked.unknownPartners) {
      const { body } = await create(name);
      expect(body).to.include({ orgCode: `P${body.partnerOrgId}`, paymentFlow: null, paysToPayees: false });
    }
    expect((await create('晴耕')).body.code).to.equal('PARTNER_EXISTS');
    const again = await world.imports.checkAgain(checked.id, {});
    expect(again.unknownPartners).to.deep.equal([]);
    expect(again.rows).to.include({ CREATED: 3, REFUSED: 1 });
  });
});
