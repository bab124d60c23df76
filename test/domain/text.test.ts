import { expect } from 'chai';
import { andOthers, isText, joinTexts, sameText } from '../../src/domain/text.ts';

describe('texts in two languages', () => {
  it('after the listed items, English gives the number of the others, and Chinese the total number', () => {
    // The arguments: the number of all items, the number of listed ones, and the Chinese word that follows a number.
    expect(andOthers(7, 5, '个字段')).to.deep.equal({ en: ' and 2 more', zh: ' 等 7 个字段' });
    expect(andOthers(2, 1, '笔')).to.deep.equal({ en: ' and 1 more', zh: ' 等 2 笔' });
  });

  it('if all items are listed, no number follows', () => {
    expect(andOthers(1, 1, '笔')).to.deep.equal({ en: '', zh: '' });
  });

  it('only an object with both languages and nothing else is a text', () => {
    expect(isText({ en: '', zh: '' })).to.equal(true);
    expect(
      [null, 'en', { en: '' }, { en: '', id: '' }, { en: '', zh: '', id: '' }].filter(isText),
    ).to.deep.equal([]);
  });

  it('texts are joined with the semicolon of their language', () => {
    const text = { en: 'a', zh: '甲' };
    expect(joinTexts([text, text])).to.deep.equal({ en: 'a; a', zh: '甲；甲' });
  });

  it('a text without a translation is shown in both languages', () => {
    expect(sameText('EPIPE')).to.deep.equal({ en: 'EPIPE', zh: 'EPIPE' });
  });
});
