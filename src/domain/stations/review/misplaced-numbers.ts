/** Keeps phone, ID and card numbers out of names, which are stored unencrypted and shown to everybody (CHG-15). */

import { maskPersonalNumbers } from '../../masked.ts';
import { fault } from '../naming-faults.ts';
import type { RoofCheck } from './roof-check.ts';
import { changing } from './roof-check.ts';

const NAMES = [
  ['householdName', 'Household', '户主姓名'],
  ['projectCompanyName', 'Project company', '项目公司'],
  ['holder', 'Holder', '收款户名'],
  ['bankName', 'Bank', '开户行'],
] as const;

export const refuseMisplacedNumbers: RoofCheck = ({ written, books }) => {
  const [, en, zh] =
    NAMES.find(([field]) => {
      const name = written[field];
      return (
        name !== null && name !== books.roof?.station.householdName && maskPersonalNumbers(name) !== name
      );
    }) ?? [];
  if (en === undefined) return null;
  const refusal = fault(
    'INVALID_FIELD',
    `“${en}” contains a phone, ID or card number. Move the number to its own column.`,
    `“${zh}”中含有电话号码、身份证号或卡号。请把号码填到对应的列。`,
  );
  return changing({ refusal });
};
