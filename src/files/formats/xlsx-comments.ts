/** Reads the comments of one XLSX sheet, which stand in parts of their own (FIL-15). */
import { type SheetComment, withoutAuthor } from '../sheet.ts';
import { CellText, parseMarkup } from './markup.ts';
import { positionOf } from './sheet-survey.ts';
import type { ZipParts } from './zip-parts.ts';

/** Older programs are shown a note with this author in place of a thread. It repeats the thread after a long hint. */
const THREAD_AUTHOR = /^tc=\{/;

/** @param parts the parts to which the sheet refers */
export async function readXlsxComments(
  zip: ZipParts,
  parts: readonly { readonly type: string; readonly path: string }[],
  lengthMax: number,
  add: (comment: SheetComment) => void,
): Promise<void> {
  const wanted = parts.filter(({ type, path }) => /^(comments|threadedComment)$/.test(type) && zip.has(path));
  const hasThreads = wanted.some(({ type }) => type === 'threadedComment');
  for (const { type, path } of wanted) {
    const textElement = type === 'comments' ? 't' : 'text';
    const authors: string[] = [];
    const text = new CellText(lengthMax);
    const open: string[] = [];
    let [address, author] = ['', ''];
    await parseMarkup('xml', zip.read(path), {
      open(name, { ref = '', authorId }) {
        open.push(name);
        if (name === 'comment' || name === 'threadedComment')
          [address, author] = [ref, authors[Number(authorId)] ?? ''];
      },
      text(piece) {
        const isPhonetic = open.at(-2) === 'rPh';
        if (open.at(-1) === 'author' || (open.at(-1) === textElement && !isPhonetic)) text.add(piece);
      },
      close(name) {
        open.pop();
        if (name === 'author') authors.push(text.take());
        if (name !== 'comment' && name !== 'threadedComment') return;
        const written = withoutAuthor(text.take().replaceAll('_x000D_', ''), author);
        if (hasThreads && THREAD_AUTHOR.test(author)) return;
        add({ rowNo: Number(/[0-9]+/.exec(address)?.[0]), position: positionOf(address), text: written });
      },
    });
  }
}
