/** 发电户号 is the grid operator's number. Some companies use it as their station number, and others only note it (IMP-12). */
import type { Text } from '../../../../domain/text.ts';
import type { TableRow } from '../../../../files/table.ts';
import { listedRows } from '../../../../files/table-refusals.ts';
import type { TablePreparer } from '../../../imports/import-kind.ts';
import { findMappings, findStations } from '../../find-named.ts';

const keyOf = ({ sheet, rowNo }: TableRow) => `${rowNo} ${sheet}`;
const hasOtherName = ({ cells }: TableRow) => (cells.partnerStationNo ?? cells.platformStationId) != null;

/**
 * Ignores the grid number of a row whose other columns name another station. A grid number that agrees with them stays,
 * because it decides between partners that use the same station number.
 */
export const ignoreOtherGridNumbers: TablePreparer = async (store, partnerOrgId, table) => {
  const { columns } = table.layout;
  const at = columns.findIndex(
    ({ name, heading }) => name === 'platformStationNo' && table.uncertainHeadings?.includes(heading),
  );
  if (at === -1) return { table, warnings: [] };
  const ignored = new Map<string, number>();
  let isUsed = false;
  for await (const rows of table.rows()) {
    const filled = rows.filter(({ written }) => written[at] != null);
    const compared = filled.filter(hasOtherName);
    const names = compared.map(({ cells }) => cells);
    const stations = await findStations(store, names);
    const mappings = await findMappings(store, partnerOrgId, names);
    const differing = compared.filter(
      ({ cells, faults }, no) =>
        faults.some(({ column }) => column === 'platformStationNo') ||
        stations[no]!.faults.length > 0 ||
        (cells.partnerStationNo != null &&
          mappings[no]!.faults.some(({ code }) => code === 'STATIONS_DISAGREE')),
    );
    for (const row of differing) ignored.set(keyOf(row), row.rowNo);
    isUsed ||= differing.length < filled.length;
  }
  if (ignored.size === 0) return { table, warnings: [] };
  const shown = isUsed ? columns : columns.with(at, { ...columns[at]!, name: null });
  async function* rows() {
    for await (const group of table.rows())
      yield group.map((row) => (ignored.has(keyOf(row)) ? withoutOurNumber(row) : row));
  }
  return {
    table: { ...table, layout: { ...table.layout, columns: shown }, rows },
    warnings: [warningOf([...ignored.values()])],
  };
};

function withoutOurNumber(row: TableRow): TableRow {
  const faults = row.faults.filter(({ column }) => column !== 'platformStationNo');
  return { ...row, cells: { ...row.cells, platformStationNo: null }, faults };
}

function warningOf(rowNos: readonly number[]): Text {
  const rows = listedRows(rowNos);
  return {
    en: `“发电户号” is ignored in ${rows.en}: another column names the station, and our number for that station is different.`,
    zh: `${rows.zh}的“发电户号”未被采用：电站已由其他列确定，且该电站的我方站号与之不同。`,
  };
}
