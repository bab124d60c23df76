/** The marks of titles, comments and remarks are stored in both languages, and shown in one. */
import { expect } from 'chai';
import { COMMENT, quotesTitle, SHOWN_IN, showMarks, TITLE } from '../../src/domain/imports/text-marks.ts';
import { SheetComments } from '../../src/files/sheet-comments.ts';

describe('imports: the marks of texts', () => {
  it('IMP-37 each mark is shown in the reader’s language alone', () => {
    const comments = new SheetComments();
    comments.add({ rowNo: 1, position: 0, text: '1' });
    for (const marked of [TITLE, `1${COMMENT}`, `1${SHOWN_IN}2)`, comments.listOthers()[0]![0]!]) {
      expect(showMarks(marked, 'zh'))
        .to.match(/\p{sc=Han}/u)
        .and.not.match(/[a-z]/);
      expect(showMarks(marked, 'en'))
        .to.match(/[a-z]/)
        .and.not.match(/\p{sc=Han}/u);
    }
  });

  it('IMP-5 a refused row’s reason recalls its title in either language, and as release 0.6.0 wrote it', () => {
    for (const name of ['标题或附注', 'Title or note: 停发', '标题或附注 / Title or note'])
      expect(quotesTitle(`“${name}” …`), name).to.equal(true);
    expect(quotesTitle('“备注” …')).to.equal(false);
  });
});
