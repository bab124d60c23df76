/** Keeps phone, ID and card numbers out of names, which are stored unencrypted and shown to everybody (CHG-15). */
import { maskPersonalNumbers } from '../../../../domain/masked.ts';
import { fault } from '../../../../domain/stations/naming-faults.ts';
import { STATION_COLUMNS } from '../ledger/station-rows.ts';
import type { ComparedRow } from './compared-row.ts';

const NAME_COLUMNS = ['householdName', 'projectCompanyName', 'holder', 'bankName'] as const;

export function refuseMisplacedNumbers(rows: readonly ComparedRow[]): void {
  for (const { cells, roof, decision } of rows) {
    const column = NAME_COLUMNS.find((name) => {
      const cell = cells[name];
      return cell != null && cell !== roof?.station.householdName && maskPersonalNumbers(cell) !== cell;
    });
    if (column === undefined) continue;
    const { en, zh } = STATION_COLUMNS[column].heading;
    decision.refusal = fault(
      'INVALID_FIELD',
      `“${en}” contains a phone, ID or card number. Move the number to its own column.`,
      `“${zh}”中含有电话号码、身份证号或卡号。请把号码填到对应的列。`,
    );
  }
}
