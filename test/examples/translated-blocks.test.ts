/** Other tests run the blocks of the English pages, so the translated pages must show the same commands. */
import { expect } from 'chai';
import { blocksOf } from '../support/checks/pages.ts';
import { TRANSLATED_PAGES } from './other-blocks.ts';

const textsOf = (page: string): string[] => blocksOf(page).map(({ text }) => text);

describe('the translated pages of the operators’ manual', () => {
  for (const page of TRANSLATED_PAGES)
    it(`each block of ${page} equals a block of the English page`, () => {
      expect(textsOf(page)).to.not.be.empty;
      expect(textsOf(page.replace('.zh-CN', ''))).to.include.members(textsOf(page));
    });
});
