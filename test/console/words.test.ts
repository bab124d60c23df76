import { globSync, readFileSync } from 'node:fs';
import { expect } from 'chai';

describe('the Chinese words', () => {
  it('console and manual have one word for verifying, for our bill and for our station', () => {
    const files = globSync([
      'console/src/**/*zh.ts',
      'src/domain/**/*-words.ts',
      'docs/{clerks,partners}/*.zh-CN.md',
    ]);
    expect(files).to.not.be.empty;
    expect(
      files.filter((file) => /核对|小单|平台(电站|站号)|选单会话/.test(readFileSync(file, 'utf8'))),
    ).to.deep.equal([]);
  });
});
