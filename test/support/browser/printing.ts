/** Prints a page to a real PDF. `ROOFTALLY_TEST_SCREENSHOTS` names a folder in which the PDF is saved. */
import { join } from 'node:path';
import type { Page } from 'playwright-core';

const FOLDER = process.env.ROOFTALLY_TEST_SCREENSHOTS;
/** By width and height in points, as Chromium rounds them. */
const PAPERS: Readonly<Record<string, string>> = { '595 842': 'A4 portrait', '842 595': 'A4 landscape' };

/** @returns the paper of each printed page. The printer has A4, unless the page asks for another paper. */
export async function printPages(page: Page, name: string): Promise<string[]> {
  const path = FOLDER && join(FOLDER, `${name}.pdf`);
  const pdf = await page.pdf({ format: 'A4', preferCSSPageSize: true, ...(path && { path }) });
  const boxes = pdf.toString('latin1').match(/(?<=\/MediaBox \[0 0 )[^\]]+/g) ?? [];
  return boxes.map((box) => {
    const [width, height] = box.split(' ').map(Number) as [number, number];
    const isNear = (size: string) =>
      size.split(' ').every((points, at) => Math.abs(Number(points) - [width, height][at]!) < 2);
    return Object.entries(PAPERS).find(([size]) => isNear(size))?.[1] ?? box;
  });
}

/** The beginning of each `@page` rule, with its name if it has one, and each use of the property `page`. */
export function listPageRules(page: Page): Promise<string[]> {
  return page.evaluate(`[...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .flatMap((rule) => rule.cssText.match(/@page[^{]*(?= \\{)|(?<=[{;] )page: [^;]+/g) ?? [])`);
}
