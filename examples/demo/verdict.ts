/**
 * Compares what became of the pushed bills (their coverage) with the example's expected results. Each mismatch, called
 * a fault, is a sentence. The demo reads the coverage twice: before and after it repairs a failed station.
 */

import type { PushReply, PushReport } from '../../src/cli/client/push-report.ts';
import { moneyText, sumOf } from '../../src/domain/money.ts';
import type { Share } from '../../src/domain/pushes/funnel.ts';
import type { PlaceName } from '../../src/domain/pushes/place.ts';
import { sameText, type Text } from '../../src/domain/text.ts';
import type { ExpectedPush, Places } from './expectation.ts';

/** Before the repair, the example must have rows at each of these places (COV-2). */
const REQUIRED_PLACES: readonly PlaceName[] = [
  'INVALID',
  'LOCKED',
  'STATION_FAILED',
  'STALE',
  'SUPERSEDED',
  'DIFF_FAILED',
  'PAYMENT_DISABLED',
  'SKIPPED',
  'NO_SNAPSHOT',
  'CURRENT',
];
/** Of the accepted bills that we pay, at least this share must reach the last place, CURRENT. */
const CURRENT_SHARE_MIN = 0.9;

export interface Observed {
  readonly expected: ExpectedPush;
  readonly fileTotals: Share;
  readonly reply: PushReply;
  readonly before: PushReport;
  readonly afterRepair: PushReport;
}

/** @returns an empty list if everything is as expected */
export function verdict(pushes: readonly Observed[]): Text[] {
  return [
    ...pushes.flatMap(totalFaults),
    ...pushes.flatMap(refusalFaults),
    ...pushes.flatMap((push) => [
      ...placeFaults(push, { en: 'before the repair', zh: '修复前' }, push.before, push.expected.places),
      ...placeFaults(
        push,
        { en: 'after the repair', zh: '修复后' },
        push.afterRepair,
        push.expected.placesAfterRepair,
      ),
    ]),
    ...missingPlaceFaults(pushes),
    ...currentShareFaults(pushes),
  ];
}

/** The sums of the file, of the reply and of the coverage must be equal. */
function totalFaults({ expected, fileTotals, reply, before, afterRepair }: Observed): Text[] {
  const totalsBySource: [Text, Share][] = [
    [sameText('expected.json'), expected.requested],
    [
      { en: 'the reply', zh: '回执' },
      { rows: reply.counts.requested, amount: reply.amounts.requested },
    ],
    [{ en: 'coverage before the repair', zh: '修复前的进度' }, sumOfPlaces(before)],
    [{ en: 'coverage after the repair', zh: '修复后的进度' }, sumOfPlaces(afterRepair)],
  ];
  return totalsBySource
    .filter(([, sum]) => !isSame(sum, fileTotals))
    .map(([source, sum]) => ({
      en: `${expected.file}: ${source.en} says ${totalText(sum).en}, the file adds up to ${totalText(fileTotals).en}`,
      zh: `${expected.file}：${source.zh}为 ${totalText(sum).zh}，文件合计 ${totalText(fileTotals).zh}`,
    }));
}

function refusalFaults({ expected, reply }: Observed): Text[] {
  const refused = reply.receipts.filter((receipt) => receipt.receipt === 'REFUSED');
  const found = new Map(refused.map((receipt) => [receipt.index, receipt.reason]));
  const wanted = new Map(expected.refused.map((row) => [row.index, row.reason]));
  const indexes = [...new Set([...wanted.keys(), ...found.keys()])].sort((a, b) => a - b);
  return indexes
    .filter((index) => wanted.get(index) !== found.get(index))
    .map((index) => {
      const [actual, required] = [found.get(index), wanted.get(index)];
      return {
        en: `${expected.file}: row ${index} was ${actual ?? 'accepted'}, must be ${required ?? 'accepted'}`,
        zh: `${expected.file}：第 ${index} 行结果为 ${actual ?? '已接收'}，应为 ${required ?? '已接收'}`,
      };
    });
}

function placeFaults(push: Observed, when: Text, report: PushReport, wanted: Places): Text[] {
  const found = new Map(report.places.filter(({ rows }) => rows > 0).map((sum) => [sum.place, sum]));
  const names = new Set([...(Object.keys(wanted) as PlaceName[]), ...found.keys()]);
  return [...names]
    .filter((place) => !isSame(found.get(place) ?? NO_ROWS, wanted[place] ?? NO_ROWS))
    .map((place) => {
      const [actual, required] = [found.get(place) ?? NO_ROWS, wanted[place] ?? NO_ROWS];
      const { file } = push.expected;
      return {
        en: `${file}, ${when.en}: ${totalText(actual).en} at ${place}, must be ${totalText(required).en}`,
        zh: `${file}，${when.zh}：${place} 有 ${totalText(actual).zh}，应有 ${totalText(required).zh}`,
      };
    });
}

function missingPlaceFaults(pushes: readonly Observed[]): Text[] {
  const occurred = new Set(
    pushes.flatMap(({ before }) => before.places.filter(({ rows }) => rows > 0).map(({ place }) => place)),
  );
  return REQUIRED_PLACES.filter((place) => !occurred.has(place)).map((place) => ({
    en: `No row was at ${place}`,
    zh: `没有账单到过 ${place}`,
  }));
}

function currentShareFaults(pushes: readonly Observed[]): Text[] {
  const enabled = pushes.filter(({ expected }) => expected.paymentFlow === 'ENABLED');
  const accepted = sum(enabled.map(({ reply }) => reply.counts.accepted));
  const current = sum(enabled.map(({ afterRepair }) => rowsAtCurrent(afterRepair)));
  if (accepted > 0 && current >= accepted * CURRENT_SHARE_MIN) return [];
  return [
    {
      en: `Of ${accepted} accepted rows of payment-enabled partners only ${current} are CURRENT`,
      zh: `由我方付款的合作方共接收 ${accepted} 行，只有 ${current} 行为 CURRENT`,
    },
  ];
}

function rowsAtCurrent(report: PushReport): number {
  return report.places.find(({ place }) => place === 'CURRENT')?.rows ?? 0;
}

const NO_ROWS: Share = { rows: 0, amount: '0.00' };

function sumOfPlaces(report: PushReport): Share {
  return {
    rows: sum(report.places.map(({ rows }) => rows)),
    amount: moneyText(sumOf(report.places.map(({ amount }) => amount))),
  };
}

function isSame(left: Share, right: Share): boolean {
  return left.rows === right.rows && sumOf([left.amount]).equals(sumOf([right.amount]));
}

function totalText({ rows, amount }: Share): Text {
  return { en: `${rows} rows, ${amount} CNY`, zh: `${rows} 行（${amount} 元）` };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
