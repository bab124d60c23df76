/**
 * Shows the question about a data gap, and takes its answer: payments go on, or a hold begins (HLD-10).
 *
 * Protected by: the row of the hold, which whoever notices a gap locks too.
 */

import type { LastDownload, ReceivedFile } from '../../../domain/payments/hold/data-gap.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { closeOpenGap, findStoredGap } from '../../../store/installation/data-gaps.ts';
import {
  findGapStart,
  noticeLostData,
  storeNoticedLoss,
  writeHold,
} from '../../../store/installation/payment-holds.ts';
import {
  findLastDownload,
  hasOtherDownloader,
  isDownloadKnown,
} from '../../../store/payments/hold/downloads.ts';
import type { Store } from '../../../store/store.ts';
import { refuse } from '../refusals.ts';

export interface GapQuestion {
  readonly version: string;
  readonly missingSince: string;
  readonly lastDownload: LastDownload | null;
}

/** A gap that nobody has stored yet is stored here, because an answer needs its version. */
export async function findGapQuestion(store: Store): Promise<GapQuestion | null> {
  await store.failover.marks.exchange();
  if ((await findGapStart(store)) === null) return null;
  await storeNoticedLoss(store);
  const gap = await findStoredGap(store);
  if (!gap?.isOpen) return null;
  return {
    version: gap.version,
    missingSince: gap.missingSince,
    lastDownload: await findLastDownload(store),
  };
}

export interface GapAnswer {
  readonly version: string;
  /** A person's yes or no, or the last file that an API client has received. */
  readonly says: boolean | ReceivedFile | null;
  readonly actor: string;
}

const GAP_CHANGED = refuse('DATA_GAP_CHANGED', {
  en: 'This question is out of date. Read the current question, and answer again.',
  zh: '该问题已过时。请重新查看后再回答。',
});

const PERSON_MUST_ANSWER = refuse('PERSON_MUST_ANSWER', {
  en: 'Rooftally knows downloads that your answer does not cover, so somebody else may have received a lost file. A clerk or cashier must answer on the console’s page “Payment hold”.',
  zh: '系统中有您的回答未涵盖的下载记录，其他人可能收到过已丢失的文件。须由财务人员或出纳在“全部止付”页面回答。',
});

/**
 * "Nothing was lost" counts only for the gap that was shown. A lost download begins a hold also if a further gap has
 * arisen, or if somebody else has just answered otherwise.
 *
 * @throws RefusedError `DATA_GAP_CHANGED`, `PERSON_MUST_ANSWER`
 */
export function answerDataGap(store: Store, { version, says, actor }: GapAnswer): Promise<void> {
  return store.transaction('answer data gap', async (tx) => {
    if (await noticeLostData(tx)) return;
    const gap = await findStoredGap(tx);
    if (gap === null) throw GAP_CHANGED;
    const isLost =
      typeof says === 'boolean' ? says : says !== null && !(await isDownloadKnown(tx, says, actor, gap));
    if (gap.version !== version && !(isLost && gap.isOpen)) throw GAP_CHANGED;
    if (!isLost && !gap.isOpen) return;
    if (!isLost && typeof says !== 'boolean') {
      // An API client knows only its own downloads.
      const speaksForAll =
        says === null ? (await findLastDownload(tx)) === null : !(await hasOtherDownloader(tx, actor, gap));
      if (!speaksForAll) throw PERSON_MUST_ANSWER;
    }
    const { missingSince } = gap;
    await recordOperation(tx, {
      actor,
      action: 'DATA_GAP_ANSWER',
      target: 'payments',
      before: null,
      after: { missingSince, isDownloadLost: isLost, ...(typeof says === 'boolean' ? {} : says) },
      reason: null,
    });
    if (isLost) await writeHold(tx, { cause: 'LOST_DOWNLOAD', missingSince: new Date(missingSince), actor });
    else await closeOpenGap(tx);
  });
}
