/** Measures text for the columns of a terminal or a spreadsheet. */

const WIDE = /[\p{Script=Han}\u3000-\u303f\uff00-\uff60]/gu;

/** In the widths of a digit. A Chinese character or punctuation mark takes two. */
export function widthOf(text: string): number {
  return text.length + (text.match(WIDE)?.length ?? 0);
}
