/**
 * Sets the paper's size and margins while a sheet is shown. The rule has no name, because Chrome 109 spreads a sheet
 * with a named page over many pages (RPT-10). An unnamed rule applies to every print, so it cannot be in a style sheet.
 */
import { useLayoutEffect } from 'react';

/** It stands last in a rule, because an older browser skips it. */
const PAGE_NUMBERS = '@bottom-center { font-size: 8pt; content: counter(page) " / " counter(pages); }';

const PAPERS = {
  printersOwn: 'margin: 16mm 14mm;',
  portrait: `size: A4 portrait; margin: 14mm 12mm; ${PAGE_NUMBERS}`,
  landscape: `size: A4 landscape; margin: 12mm 10mm; ${PAGE_NUMBERS}`,
};

export function usePaper(paper: keyof typeof PAPERS): void {
  useLayoutEffect(() => {
    const style = document.createElement('style');
    style.textContent = `@page { ${PAPERS[paper]} }`;
    document.head.append(style);
    return () => style.remove();
  }, [paper]);
}
