/** A waiting question about a station, as the check of a ledger stores it. */
import { WHOLE_ROW } from '../../src/domain/imports/difference.ts';
import type { Db } from '../../src/store/db.ts';
import { insertDifferences } from '../../src/store/imports/differences.ts';

let lastLineNo = 0;

export function plantQuestion(db: Db, platformStationId: string, question: string, importId = '999999') {
  const line = { code: null, rowNo: 2, stationNo: '', valueDigest: null, shown: null, answer: null };
  return insertDifferences(db, importId, [
    { ...line, lineNo: ++lastLineNo, question, platformStationId, field: WHOLE_ROW, isRemembered: 0 },
  ]);
}
