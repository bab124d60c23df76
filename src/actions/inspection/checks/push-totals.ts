/**
 * Inspection rule. A push stores the number and the amount of its requested, accepted and refused bills. They must
 * equal the sums over the places of its rows.
 *
 * An old push is "retired": its rows are removed, and only their sums for each place stay, as JSON in `keptCoverage`.
 */
import { Place } from '../../../domain/pushes/place.ts';
import { Push, PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { PUSHES_BY_ROWS } from '../../../store/inspection/scan-keys.ts';
import { alias, type Statement, sql } from '../../../store/statement.ts';
import { ADVICE_TO_REPORT, type InvariantRule } from '../rule.ts';

const push = alias(Push, 'p');
const unretired = alias(Push, 'unretired');
const rowPlace = alias(PushedRowPlace, 'w');
const retired = alias(Push, 'retired');

export const pushTotals: InvariantRule = {
  code: 'PUSH_TOTALS',
  targetType: 'PUSH',
  shortName: { en: 'Wrong totals of pushes', zh: '报送合计有误' },
  title: { en: 'A push adds up to its bills', zh: '报送合计等于其账单之和' },
  looksFor: {
    en:
      'Pushes whose numbers or amounts of requested, accepted or refused ' +
      'bills do not match the processing statuses of their bills',
    zh: '收到、接收或拒收的账单数或金额与各账单位置合计不符的报送',
  },
  why: {
    en: 'The response to the partner and the progress shown later contradict each other',
    zh: '给合作方的答复与之后显示的进度互相矛盾',
  },
  whatToDo: {
    en: 'Compare the receipts with the processing statuses of the pushed bills, and report it as a software error',
    zh: '比较该报送的回执和位置，并作为程序错误上报',
  },
  inConsole: {
    problem: { en: 'The totals of a push differ from its bills', zh: '报送的合计与其账单不符' },
    advice: ADVICE_TO_REPORT,
  },
  find: (reader) => findInRanges(reader, PUSHES_BY_ROWS, listPushesWithWrongTotals),
};

const isRefused = (place: Statement) => sql`${place} IN (${Place.INVALID}, ${Place.LOCKED})`;

/**
 * Pushes whose number of bills or amount is not the sum over the places of their rows. For a push whose rows were
 * removed, the sums that were stored before are used (RET-1).
 *
 * The subquery `sums` has one row for each push. Its first half adds up the rows of pushes that still have them. Its
 * second half adds up the JSON of retired pushes, which JSON_TABLE turns into one row for each stored group (`kept`).
 */
function listPushesWithWrongTotals(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const pushes = inRange([push.pushId], range);
  const places = inRange([rowPlace.pushId], range);
  const retiredPushes = inRange([retired.pushId], range);
  return reader.many<FoundRow>(
    sql`SELECT ${push.pushId.as('targetId')}, ${TOTAL_COUNT},
            ${push.partnerOrgId} partnerOrgId, ${push.requestedCount} requestedRows,
            COALESCE(sums.requested, 0) rowsInPlaces, ${push.requestedAmount} requestedAmount,
            COALESCE(sums.amount, 0) amountInPlaces,
            ${push.acceptedCount} acceptedRows, COALESCE(sums.requested - sums.refused, 0) acceptedRowsInPlaces,
            ${push.acceptedAmount} acceptedAmount, COALESCE(sums.amount - sums.refusedAmount, 0) acceptedAmountInPlaces
       FROM ${push}
       LEFT JOIN (SELECT ${rowPlace.pushId} pushId, COUNT(*) requested, SUM(${rowPlace.rent}) amount,
                         SUM(${isRefused(rowPlace.place)}) refused,
                         SUM(IF(${isRefused(rowPlace.place)}, ${rowPlace.rent}, 0)) refusedAmount
                    FROM ${rowPlace} JOIN ${unretired}
                      ON ${unretired.pushId} = ${rowPlace.pushId} AND ${unretired.retiredAt} IS NULL
                   WHERE ${places} GROUP BY ${rowPlace.pushId}
                   UNION ALL
                  SELECT ${retired.pushId}, SUM(bills) requested, SUM(amount) amount,
                         SUM(IF(${isRefused(sql`kept.place`)}, bills, 0)) refused,
                         SUM(IF(${isRefused(sql`kept.place`)}, amount, 0)) refusedAmount
                    FROM ${retired}
                    JOIN JSON_TABLE(${retired.keptCoverage}, '$.groups[*]'
                           COLUMNS (place TINYINT PATH '$.place', bills INT PATH '$.rows',
                                    amount DECIMAL(30,2) PATH '$.amount')) kept
                   WHERE ${retiredPushes} AND ${retired.retiredAt} IS NOT NULL
                   GROUP BY ${retired.pushId}) sums ON sums.pushId = ${push.pushId}
      WHERE ${pushes}
        AND (${push.requestedCount} <> COALESCE(sums.requested, 0)
             OR ${push.requestedAmount} <> COALESCE(sums.amount, 0)
             OR ${push.refusedCount} <> COALESCE(sums.refused, 0)
             OR ${push.refusedAmount} <> COALESCE(sums.refusedAmount, 0)
             OR ${push.acceptedCount} <> COALESCE(sums.requested - sums.refused, 0)
             OR ${push.acceptedAmount} <> COALESCE(sums.amount - sums.refusedAmount, 0))
      ORDER BY ${push.pushId} ${FINDINGS_LIMIT}`,
  );
}
