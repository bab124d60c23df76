/** The check that reads every page of every browser test (`watch-texts.ts`), tried on made-up pages. */
import { expect } from 'chai';
import Mocha from 'mocha';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { complaints, failOnComplaints } from '../support/run/stack.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;

describe('console: raw codes and untranslated texts', function () {
  this.timeout(START_TIMEOUT_MS);
  after(closeContexts);

  /** @returns the faults that were noticed, which then no longer fail this test */
  async function faultsOf(language: string, body: string, path = '/console/today'): Promise<string[]> {
    const page = await (await (await getBrowser()).newContext()).newPage();
    const html = `<html lang="${language}"><body>${body}<hr></body></html>`;
    await page.route('**', (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body: html }));
    await page.goto(`http://page.invalid${path}`);
    await page.locator('hr').waitFor();
    const faults = [...complaints].map((one) => /shows (.+?) in: /.exec(one)![1]!);
    complaints.clear();
    return faults;
  }

  it('CON-8 a raw code, field name or lost value is noticed, also in an attribute or added later', async () => {
    const later =
      "<script>document.querySelector('p').firstChild.data = '原因：NO_PLATFORM_STATION'</script>";
    const body = `<p>…</p>${later}<li>核对：VERIFIED</li><li>chosenSide: 1</li><i title="共 undefined 张"></i>`;
    expect(await faultsOf('zh-CN', body)).to.have.members(
      ['NO_PLATFORM_STATION', 'VERIFIED', 'chosenSide', 'undefined'].map((code) => `the raw code ${code}`),
    );
  });

  it('CON-8 the product’s English is noticed on a Chinese page, and its Chinese on an English page', async () => {
    const both =
      '<button>Rejected</button><p>第 3 行：Owed and due</p><button>不合格</button><p>没有其他需要处理的事。</p>';
    expect(await faultsOf('zh-CN', both)).to.deep.equal([
      'the English "Rejected"',
      'the English "Owed and due"',
    ]);
    expect(await faultsOf('en-GB', both)).to.deep.equal([
      'the Chinese "不合格"',
      'the Chinese "没有其他需要处理的事"',
    ]);
  });

  it('CON-8 a range of one month is noticed', async () => {
    expect(await faultsOf('zh-CN', '<p>2027年1月至2027年1月</p><p>2027年1月至2027年11月</p>')).to.deep.equal([
      'the range of one month "2027年1月至2027年1月"',
    ]);
  });

  it('CON-8 users’ data, names of formats, code elements and Bull Board are no faults', async () => {
    const data = '<p>HEGUANG</p><p>Called his daughter</p><p>农户已经搬去县城居住</p><td>中国农业银行</td>';
    const technical = '<p>XLSX</p><p>(dataVersion)</p><p>ROOFTALLY_BACKUP_DIR</p><code>NOT_VERIFIED</code>';
    for (const language of ['zh-CN', 'en-GB']) expect(await faultsOf(language, data + technical)).to.be.empty;
    expect(await faultsOf('en', '<p>NOT_VERIFIED</p>', '/admin/board/queue')).to.be.empty;
  });

  it('CON-8 a noticed fault fails the running test, and the later tests still run', async () => {
    const suite = new Mocha.Suite('pages', new Mocha.Context());
    suite.afterEach(failOnComplaints);
    suite.addTest(new Mocha.Test('faulty', () => void complaints.add('a raw code')));
    suite.addTest(new Mocha.Test('later', () => {}));
    const events: string[] = [];
    const runner = new Mocha.Runner(suite)
      .on('fail', ({ title }, { message }) => events.push(`${title} failed: ${message}`))
      .on('test', ({ title }) => events.push(title));
    await new Promise((resolve) => runner.run(resolve));
    runner.dispose();
    expect(events).to.deep.equal(['faulty', 'faulty failed: a raw code', 'later']);
  });
});
