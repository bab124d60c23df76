/** Writes the result of a run into a document and replaces the previous result. */
import { readFile, writeFile } from 'node:fs/promises';
import { cpus, totalmem } from 'node:os';

const BEGIN = '<!-- written by npm run bench -->';
const END = '<!-- end -->';

/**
 * Checks the document before the long run begins.
 * @returns the function that writes the result
 * @throws Error if the document has no markers for the result
 */
export async function prepareReport(file: string): Promise<(lines: readonly string[]) => Promise<void>> {
  await readAround(file);
  return async (lines) => {
    const { before, after } = await readAround(file);
    await writeFile(file, [before + BEGIN, ...reportOf(lines), after].join('\n'));
  };
}

async function readAround(file: string): Promise<{ before: string; after: string }> {
  const text = await readFile(file, 'utf8');
  const [begin, end] = [text.indexOf(BEGIN), text.indexOf(END)];
  if (begin === -1 || end < begin) throw new Error(`${file} has no lines "${BEGIN}" and "${END}"`);
  return { before: text.slice(0, begin), after: text.slice(end) };
}

function reportOf(lines: readonly string[]): string[] {
  const [processor] = cpus();
  const memoryGb = Math.round(totalmem() / 2 ** 30);
  const dateAndTime = new Date().toISOString().slice(0, 16).replace('T', ', ');
  const options = process.argv.slice(process.argv.indexOf('bench') + 1).join(' ');
  return [
    `\`npm run bench -- ${options}\``,
    '',
    `${dateAndTime} UTC; ${cpus().length} processors (${processor?.model.trim()}), ${memoryGb} GB of memory; Node ${process.versions.node}.`,
    '',
    '```',
    ...lines,
    '```',
  ];
}
