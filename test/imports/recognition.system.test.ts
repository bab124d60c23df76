/** The recognition of a file's partner, order and batch, through the API. */
import { expect } from 'chai';
import {
  masked,
  openTreasury,
  resultFile,
  type Treasury,
  transfersOf,
} from '../payments/lists/transfers-set-up.ts';
import { BILLS, openOffice, STATIONS } from './office.ts';

describe('imports: whose file it is', () => {
  let treasury: Treasury;
  before(async () => {
    treasury = await openTreasury();
  });
  after(() => treasury.world.close());

  const send = (file: string, query = '') =>
    treasury.world.plane.ask('POST', `/import-recognitions${query}`, undefined, { body: file });
  const recognise = async (file: string, query = '') => (await send(file, query)).body;

  it('IMP-21 station numbers or a column name the partner, and remembered headings count', async () => {
    const [one, other] = [await openOffice(treasury.world), await openOffice(treasury.world)];
    const bills = (...codes: string[]) => [BILLS, ...codes.map((code) => `${code},2024-08,100`)].join('\n');
    const own = bills(`${one.code}1`, `${one.code}2`, 'unknown');
    const mixed = bills(`${one.code}1`, `${other.code}1`);
    const { partnerOrgId } = one;
    const before = await treasury.get('/imports');
    expect(await recognise(own)).to.include({ kind: null, lacks: 'kind' });
    expect(await recognise(own, '?kind=bills')).to.include({ partnerOrgId, lacks: null });
    expect(await recognise(mixed, '?kind=bills')).to.include({ partnerOrgId: null, lacks: 'partner' });
    expect(await recognise(mixed, '?kind=own-bills')).to.include({ partnerOrgId: null, lacks: null });
    expect(await recognise(`合作方,${BILLS}\n${one.code},new,2024-08,1`, '?kind=bills')).to.include({
      partnerOrgId,
    });
    expect(await recognise(`${STATIONS}\nW9,户主,公司,new,2024-01`, '?kind=stations')).to.include({
      lacks: 'partner',
    });
    expect(await treasury.get('/imports')).to.deep.equal(before);

    const odd = `屋顶,账期,应得\n${one.code}1,2024-08,100`;
    expect((await recognise(odd)).choices).to.deep.equal([]);
    const columns = [
      { heading: '屋顶', name: 'partnerStationNo' },
      { heading: '应得', name: 'rent' },
    ];
    await one.imports.checkAgain((await one.check('bills', odd)).id, { columns });
    expect((await recognise(odd)).choices).to.deep.equal(['own-bills', 'bills']);
    expect(await recognise(odd, '?kind=bills')).to.include({ partnerOrgId });
  });

  it('IMP-20 announced bills are a partner’s, unless the file suggests ours or another kind', async () => {
    const [one, other] = [await openOffice(treasury.world), await openOffice(treasury.world)];
    const announce = (file: string, name = 'a.csv') =>
      recognise(file, `?expected=bills&fileName=${encodeURIComponent(name)}`);
    const bills = (...codes: string[]) =>
      [`${BILLS},说明`, ...codes.map((code) => `${code},2024-08,100,`)].join('\n');
    const own = bills(`${one.code}1`, `${one.code}2`);
    expect(await announce(own)).to.include({ kind: 'bills', partnerOrgId: one.partnerOrgId, lacks: null });
    expect(await announce(bills('new'))).to.include({ kind: 'bills', lacks: 'partner' });
    expect(await announce('合作方站号,账期,交易金额,交易状态\nS,2024-08,1,成功')).to.include({
      kind: 'results',
    });

    const isAsked = { kind: null, lacks: 'kind' };
    expect(await announce(own, '我方8月.csv')).to.include(isAsked);
    expect(await announce(bills(`${one.code}1`, `${one.code}2`, `${other.code}1`))).to.include(isAsked);
    expect(await announce(`合作方站号,账期,已付金额,付款时间\n${one.code}1,2024-08,1,2024-09-01`)).to.include(
      isAsked,
    );
    await one.imports.start((await one.check('own-bills', own)).id);
    expect(await announce(own)).to.include(isAsked);
  });

  it('IMP-20 a list of paid rent is not taken for bills, wherever it says so', async () => {
    const { code, check, imports } = await openOffice(treasury.world);
    const kindOf = async (file: string, name = 'a.csv') =>
      (await recognise(file, `?expected=bills&fileName=${encodeURIComponent(name)}`)).kind;
    const headings = '电站编号,农户姓名,账期,租金';
    const plain = `${headings}\n${code}1,户主,2024-08,100`;
    const dated = `${headings},付款日期\n${code}1,户主,2024-08,100,2024-09-02`;
    const inSheet = (name: string) => {
      const cells = (line: string) =>
        line.split(',').map((one) => `<Cell><Data ss:Type="String">${one}</Data></Cell>`);
      const rows = plain.split('\n').map((line) => `<Row>${cells(line).join('')}</Row>`);
      const space = 'urn:schemas-microsoft-com:office:spreadsheet';
      return `<?xml version="1.0"?><Workbook xmlns="${space}" xmlns:ss="${space}"><Worksheet ss:Name="${name}"><Table>${rows.join('')}</Table></Worksheet></Workbook>`;
    };
    expect([await kindOf(plain), await kindOf(inSheet('八月'))]).to.deep.equal(['bills', 'bills']);
    expect(await kindOf(plain, '已付租金明细.csv'), 'name').to.equal(null);
    expect(await kindOf(`已付租金明细\n${plain}`), 'title').to.equal(null);
    expect(await kindOf(inSheet('已付')), 'sheet').to.equal(null);
    expect(await kindOf(dated), 'heading').to.equal(null);
    const withStatus = (status: string) => `${headings},状态\n${code}1,户主,2024-08,100,${status}`;
    expect(await kindOf(withStatus('已付')), 'cell').to.equal(null);
    expect(await kindOf(withStatus('待付')), 'another cell').to.equal('bills');
    expect(await kindOf(`${plain}\n注：以上租金已于9月2日全部付清`), 'footer').to.equal(null);

    await imports.start((await check('bills', dated)).id);
    expect(await kindOf(dated), 'remembered').to.equal('bills');
    expect(await kindOf(dated, '已付租金明细.csv'), 'remembered, with another name').to.equal(null);
  });

  it('IMP-21 the partner in a file’s name or title is offered if the rows do not tell', async () => {
    const [one, other] = [await openOffice(treasury.world), await openOffice(treasury.world)];
    const { name } = await treasury.get(`/partners/${one.partnerOrgId}`);
    const named = `?kind=bills&fileName=${encodeURIComponent(`${name} 账单.csv`)}`;
    const unknown = `${BILLS}\nnew,2024-08,100`;
    const isOffered = { partnerOrgId: null, lacks: 'partner', namedPartnerOrgId: one.partnerOrgId };
    expect(await recognise(unknown, named)).to.include(isOffered);
    expect(await recognise(`${name} 租金账单\n${unknown}`, '?kind=bills')).to.include(isOffered);
    expect(await recognise(`${BILLS}\n${other.code}1,2024-08,100`, named)).to.include({
      partnerOrgId: other.partnerOrgId,
      namedPartnerOrgId: null,
    });
  });

  it('IMP-21 results find their order by references, by their bills, or by the accounts and amounts of a batch', async () => {
    const company = await treasury.addCompany(3);
    await company.saveTemplate();
    const order = await company.approveOrder();
    await order.makeList();
    const transfers = transfersOf((await order.download()).bytes);
    const { partnerOrgId } = company;
    expect(await recognise(resultFile(transfers))).to.include({ kind: 'results', partnerOrgId, lacks: null });
    const plain = transfers.map((one) => masked({ ...one, purpose: '' }));
    expect(await recognise(resultFile(plain))).to.include({ paymentOrderId: order.id, batchNo: 1 });
    // A single row may be the return of an earlier month.
    for (const rows of [plain.slice(0, 1), plain.map((one) => ({ ...one, amount: '1.00' }))])
      expect(await recognise(resultFile(rows))).to.include({ paymentOrderId: null, lacks: 'order' });
    const [{ partnerStationNo }] = (await treasury.get(`${order.path}/bills`)).items as [never];
    const ofMonth = (month: string) => `合作方站号,账期,金额,付款结果\n${partnerStationNo},${month},110,成功`;
    expect(await recognise(ofMonth('2026-01'))).to.include({ paymentOrderId: order.id, batchNo: null });
    expect(await recognise(ofMonth('2025-12'))).to.include({ lacks: 'order' });
  });

  it('IMP-20 a file that is empty or no table is refused with its cause', async () => {
    expect((await send('%PDF-1.7')).body.code).to.equal('UNREADABLE_FILE');
    expect((await send('')).status).to.be.within(400, 499);
  });
});
