/** Builds the fields `type` and `data` for webhooks of the kind `json`, which are read by programs. */
import { disclosableAmount, latestOfEach, sumUpFindings } from './compose.ts';
import type { News } from './news.ts';

export interface Content {
  readonly type:
    | 'push.exceptions'
    | 'inspection.findings'
    | 'user.emergency_sign_in'
    | 'disk.low'
    | 'backup.failed'
    | 'payments.data_gap'
    | 'test';
  readonly data: Readonly<Record<string, unknown>>;
}

/** @param news the events to report, all of one kind, oldest first */
export function contentOf(news: readonly News[]): Content {
  const disk = news.findLast((one) => one.kind === 'DISK');
  if (disk !== undefined) return { type: 'disk.low', data: { freeBytes: disk.freeBytes } };
  const backup = news.findLast((one) => one.kind === 'BACKUP');
  if (backup !== undefined)
    return { type: 'backup.failed', data: { lastSuccessTime: backup.lastSuccessTime } };
  const gap = news.findLast((one) => one.kind === 'DATA_GAP');
  if (gap !== undefined) return { type: 'payments.data_gap', data: { missingSince: gap.missingSince } };
  const signIns = news.filter((one) => one.kind === 'SIGN_IN').map(({ kind: _kind, ...signIn }) => signIn);
  if (signIns.length > 0) return { type: 'user.emergency_sign_in', data: { signIns } };
  const pushes = latestOfEach(news.filter((one) => one.kind === 'PUSH'));
  if (pushes.length === 0) {
    const rules = sumUpFindings(news.filter((one) => one.kind === 'FINDINGS'));
    return {
      type: 'inspection.findings',
      data: {
        rules: rules.map(({ code, found, fresh, broken }) => ({
          code,
          findings: found,
          newFindings: fresh,
          broken,
        })),
      },
    };
  }
  const pushData = pushes.map((push) => {
    const { pushId, partnerOrgId, partnerName, bills, exceptions } = push;
    // The amount is null if it would reveal the rent of a single household.
    return { pushId, partnerOrgId, partnerName, bills, exceptions, amount: disclosableAmount([push]) };
  });
  return { type: 'push.exceptions', data: { pushes: pushData } };
}
