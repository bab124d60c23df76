/** The console, its exports and the manuals use only the Chinese words of the glossary. */
import { globSync, readFileSync } from 'node:fs';
import { expect } from 'chai';

const CONSOLE = 'console/src/**/{texts,*-texts,shared}.ts';
const MANUALS = 'docs/{clerks,partners}/**/*.zh-CN.md';
/** A payment list must have the same bytes at every download, so its headings do not follow the glossary (LST-2). */
const API = 'src/api/**/!(payment-list-file).ts';
const ALL = [CONSOLE, MANUALS, 'src/domain/**/*-words.ts', API];
/** Every text for people, also messages and the demo's. */
const EVERYWHERE = [
  '{console/src,examples/demo}/**/*.{ts,tsx}',
  'src/{actions,api,cli,control,domain,partner-api}/**/*.ts',
  MANUALS,
];

/** Returns each use of the words, after its file. */
function findUses(words: RegExp, patterns: readonly string[]): string[] {
  const files = globSync(patterns);
  expect(files).to.not.be.empty;
  return files.flatMap((file) =>
    (readFileSync(file, 'utf8').match(words) ?? []).map((word) => `${file}: ${word}`),
  );
}

describe('the Chinese words', () => {
  it('there is one word for our bill, our station and a selection', () => {
    expect(findUses(/小单|平台(电站|站号)|选单会话/g, ALL)).to.deep.equal([]);
  });

  it('verifying, pushes, mappings and the monthly statement have the words of finance departments', () => {
    // 核对账单 and 比对账单 only look like 对账单.
    expect(findUses(/校核|推送|重推|映射|月度对账|对账月份|(?<![核比行])对账单/g, ALL)).to.deep.equal([]);
  });

  it('money is stopped with 止付, and a bill waits with 待批准', () => {
    expect(
      findUses(/暂扣|暂缓|停付|(付款|账户)[已未被]?暂停|暂停的?(全部|收款|付款|账户)/g, ALL),
    ).to.deep.equal([]);
  });

  it('things are taken back with 撤销 or 冲销, and 取消 only closes a dialog or unticks a box', () => {
    expect(findUses(/撤回|撤销入账|取消(?!'|勾选|选择)|已取消/g, ALL)).to.deep.equal([]);
  });

  it('what the bank reports is 银行结果, and becomes 付款结果 only when it is booked', () => {
    // Between bars, 回盘 is a word that is recognised in uploaded files, and no text for people.
    const uses =
      /(?<!\|)回盘|回盘(?!\|)|(录入|登记|导入|上传|等待|确认)过?(银行的|它的)?付款结果(?!列)|张的付款结果/g;
    expect(findUses(uses, EVERYWHERE)).to.deep.equal([]);
  });

  it('only bills are verified with 核对; anything else is checked with 检查 or compared with 比对', () => {
    const uses = /请核对(?!通过)|核对单|与(网银|银行|身份证)核对|核对(银行|付款单|账户|总额)/g;
    expect(findUses(uses, EVERYWHERE)).to.deep.equal([]);
  });

  it('only payment orders are approved with 审核; a request gets 批准, and 复核 names the second clerk’s part', () => {
    const ofOthers = /审核(账单|账户|收款账户|申请)|(批准|复核)付款单|(提交|等?待)复核|复核并?批准/g;
    expect(findUses(ofOthers, EVERYWHERE)).to.deep.equal([]);
    expect(findUses(/审批|已复核/g, [CONSOLE, MANUALS])).to.deep.equal([]);
  });

  it('money in an order is not called 在途, because the order may not even be approved', () => {
    expect(findUses(/在途|in transit/gi, EVERYWHERE)).to.deep.equal([]);
  });

  it('clerks and partners read nothing about locks', () => {
    // The words for tasks' errors and for the exported column `lockStatus` still name locks.
    expect(findUses(/释放|预占|占用(?!的处理能力)/g, [CONSOLE, MANUALS])).to.deep.equal([]);
  });
});
