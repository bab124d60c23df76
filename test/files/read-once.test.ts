/** A caller that chooses its columns by the file's samples. */
import { expect } from 'chai';
import { readOnce } from '../../src/files/read-once.ts';
import { allRows, COLUMNS, read } from './read-files.ts';

const { amount: _, ...WITHOUT_AMOUNT } = COLUMNS;

const fileOf = (restOf: (no: number) => string) =>
  ['站号,账期,金额,备注', ...Array.from({ length: 300 }, (_, no) => `S${no},2026-10,${restOf(no)}`)].join(
    '\n',
  );

/** Reads the amounts only if there are some, and expects the ordinary result. @returns how often the whole file was read */
async function countReadings(file: string): Promise<number> {
  let readings = 0;
  const options = { onProgress: () => void readings++ };
  await using table = await readOnce({ bytes: Buffer.from(file) }, COLUMNS, async (readWith) => {
    const first = await readWith(WITHOUT_AMOUNT, options);
    if (first.layout.columns[2]!.samples.length === 0) return first;
    await first[Symbol.asyncDispose]();
    return readWith(COLUMNS, options);
  });
  const { layout, rows } = await read(file);
  expect([table.layout, await allRows(table)]).to.deep.equal([layout, rows]);
  return readings;
}

describe('files: trying several sets of columns', () => {
  it('FIL-9 the whole file is read once, also if a column that decides nothing begins late', async () => {
    expect(await countReadings(fileOf((no) => `5,${no === 250 ? '已回访' : ''}`))).to.equal(1);
  });

  it('FIL-9 a value below the upper rows still decides which columns are read', async () => {
    expect(await countReadings(fileOf((no) => `${no === 250 ? 5 : ''},`))).to.equal(3);
  });
});
