/** Asks about each row of a roof that overlaps an earlier one, and makes the roof's plan from the answers (IMP-40). */

import { type AnsweredDoubt, option, refusalOfDoubts } from '../../../domain/imports/doubt.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { inSteps } from '../../../domain/in-steps.ts';
import { faultOfRows, normalRows, type PlanRow, rowText } from '../../../domain/rent-plans/rent-plan.ts';
import { joinParts, rivalsOf } from '../../../domain/rent-plans/second-rows.ts';
import type { CheckContext, PlacedDoubt } from '../../imports/import-kind.ts';
import type { LeaseOfRows, RoofPart } from './lease-of-rows.ts';
import { numberOf } from './plan-warnings.ts';

const STEP_SIZE = 500;

const SECOND_ROW: Question = {
  code: 'SECOND_ROW',
  text: {
    en: 'Some roofs have an additional row whose dates overlap another row. What does the additional row mean?',
    zh: '有的电站另有一行，其日期与已有的一行重叠。这一行是什么意思？',
  },
  options: [
    option('add', 'More panels: add its rent', '是增加的组件：租金相加'),
    {
      ...option('add-from', 'More panels from a later date', '是增加的组件，自指定日期起相加'),
      takes: 'date',
    },
    option(
      'replace',
      'An amendment: it replaces the other row from its own first day',
      '是变更：自本行起租日起取代原行',
    ),
    {
      ...option('replace-from', 'An amendment from a later date', '是变更，自指定日期起取代原行'),
      takes: 'date',
    },
    option(
      'interrupt',
      'A temporary change: the other row holds again afterwards',
      '是临时变更：到期后恢复原行',
    ),
    option('ignore', 'It is repeated or out of date, and does not count', '是重复或过时的行，不计租金'),
  ],
  isRemembered: true,
};

const textOf = (rows: readonly PlanRow[]) => normalRows(rows).map(rowText).join('; ');

export async function joinSecondRows(
  context: CheckContext,
  leases: readonly LeaseOfRows[],
): Promise<LeaseOfRows[]> {
  const withSeveral = leases.filter(
    ({ faults, parts }) =>
      parts.length > 1 && faults.size === 0 && parts.every(({ rows }) => faultOfRows(rows) === null),
  );
  const joined = new Map<LeaseOfRows, LeaseOfRows>();
  for (const step of inSteps(withSeveral, STEP_SIZE)) {
    const sorted = step.map(({ parts }) =>
      parts
        .filter(({ rows, isOfSameLease }) => isOfSameLease && rows.length > 0)
        .sort((one, other) => one.rows[0]!.firstDay.localeCompare(other.rows[0]!.firstDay)),
    );
    const doubts = sorted.flatMap((parts) =>
      parts.flatMap((part, at) => {
        const rivals = rivalsOf(part, parts.slice(0, at));
        return rivals.length === 0 ? [] : { part, doubt: doubtOf(part, rivals) };
      }),
    );
    const answered = await context.ask(doubts.map(({ doubt }) => doubt));
    const answers = new Map(doubts.map(({ part }, at) => [part, answered[at]!]));
    for (const [at, lease] of step.entries()) joined.set(lease, withAnswers(lease, sorted[at]!, answers));
  }
  return leases.map((lease) => joined.get(lease) ?? lease);
}

function withAnswers(
  lease: LeaseOfRows,
  parts: readonly RoofPart[],
  answers: ReadonlyMap<RoofPart, AnsweredDoubt>,
): LeaseOfRows {
  const doubts = parts.flatMap((part) => answers.get(part) ?? []);
  if (doubts.length === 0) return lease;
  const refusal = refusalOfDoubts(doubts);
  if (refusal !== null)
    return { ...lease, faults: new Map(lease.parts.map(({ roof }) => [roof.rowNo, refusal])) };
  const chosen = parts.map((part) => {
    const doubt = answers.get(part);
    return { ...part, choice: doubt && { ...doubt, answer: doubt.answer! } };
  });
  // The row of another partner may repeat the lease. Otherwise it never adds up, and an overlap refuses the plan.
  const others = lease.parts.filter(({ rows }) => !parts.some((part) => textOf(part.rows) === textOf(rows)));
  return { ...lease, rows: normalRows([...joinParts(chosen), ...others.flatMap(({ rows }) => rows)]) };
}

function doubtOf({ roof, rows, mounting }: RoofPart, rivals: readonly RoofPart[]): PlacedDoubt {
  const [stationNo, rowNos] = [numberOf(roof), rivals.map((one) => one.roof.rowNo)];
  const [before, after] = [textOf(rivals.flatMap((one) => one.rows)), textOf(rows)];
  const days = { earliest: rows[0]!.firstDay, latest: rows.at(-1)!.lastDay };
  const endsEarlier = rivals.some((one) => one.rows.at(-1)!.lastDay > days.latest);
  return {
    question: SECOND_ROW,
    about: { rowNo: roof.rowNo, cells: roof },
    finding: {
      en: `Row ${roof.rowNo} of the station “${stationNo}” overlaps row ${rowNos.join(', ')}. It may be an amendment or more panels.`,
      zh: `电站“${stationNo}”的第 ${roof.rowNo} 行与第 ${rowNos.join('、')} 行日期重叠，可能是变更，也可能是增加的组件。`,
    },
    difference: {
      stationId: null,
      stationNo,
      householdName: roof.householdName,
      field: 'rentPlan',
      before,
      after,
      exactValue: JSON.stringify([mounting, before, after]),
      options: { 'add-from': days, 'replace-from': days, interrupt: { isUnavailable: !endsEarlier } },
    },
  };
}
