/**
 * Keeps submits, lists and bank files back while payments are on hold (HLD-1). Lists and files also wait after a data gap
 * (HLD-9), and until an upgrade has made obstacles of the stored questions (IMP-65).
 */

import { HOLD_CAUSE_WORDS } from '../../../domain/payments/hold/payment-hold.ts';
import { RefusedError, unconfirmed } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { hasUnboundReviews } from '../../../store/imports/earlier-questions.ts';
import { markRefusedIfOpen } from '../../../store/installation/data-gaps.ts';
import {
  type DbWithFailover,
  findGapStart,
  findPaymentHold,
} from '../../../store/installation/payment-holds.ts';
import type { Store } from '../../../store/store.ts';
import { refuse } from '../refusals.ts';
import { findGapQuestion } from './answer-data-gap.ts';

/** @throws RefusedError `PAYMENTS_HELD` */
export async function requireNoHold(db: Db): Promise<void> {
  const hold = await findPaymentHold(db);
  if (hold === null) return;
  const { en, zh } = HOLD_CAUSE_WORDS[hold.cause];
  const [why, whyZh] =
    hold.missingSince === null
      ? ['', '']
      : [', so paid months may look unpaid', '，已付的账期可能显示为未付'];
  throw refuse('PAYMENTS_HELD', {
    en: `All payments are on hold. ${en}${why}. Follow the console’s page “Payment hold”; then an admin resumes payments.`,
    zh: `已全部止付：${zh}${whyZh}。请按“全部止付”页面的步骤处理，再由管理员解除止付。`,
  });
}

const GAP_UNANSWERED = refuse('DATA_GAP_UNANSWERED', {
  en: 'Rooftally was not running for a while, or its database server has changed, so data may be missing. First confirm the last download: a clerk or cashier on the console’s page “Payment hold”, an API client with its own last file.',
  zh: 'Rooftally 曾停止运行，或数据库服务器已更换，数据可能缺失。须先确认最后一次下载：财务人员或出纳请在“全部止付”页面确认，程序请报告其收到的最后一个文件。',
});

const UPGRADE_UNFINISHED = refuse('UPGRADE_UNFINISHED', {
  en: 'The upgrade is still checking which open questions of imported ledgers stop a payment. Try again in a few minutes. If this continues, ask your operator to check that the scheduler runs.',
  zh: '升级仍在检查已导入台账中哪些未答复的问题需要暂停付款，请几分钟后再试。如持续出现，请运维人员检查调度进程是否在运行。',
});

/**
 * Call it in the transaction that makes or gives out the list or file, so that both see the same server. Exchange the
 * marks before that transaction, so that the downloads of other processes count.
 * @throws RefusedError `PAYMENTS_HELD`, `DATA_GAP_UNANSWERED`, `UPGRADE_UNFINISHED`
 */
export async function requireNoHoldOrGap(db: DbWithFailover): Promise<void> {
  // An answer turns a gap into a hold. In the other order, both reads could find nothing.
  const gapStart = await findGapStart(db);
  await requireNoHold(db);
  if (gapStart !== null) throw GAP_UNANSWERED;
  if (await hasUnboundReviews(db)) throw UPGRADE_UNFINISHED;
}

/**
 * Awaits a request for a list or file. If a gap has refused it, this is stored for the alert and the message, which the
 * request's own transaction cannot do. `toConfirm` leaves out the last download: an API client must not just repeat it.
 */
export async function notingGapRefusal<T>(store: Store, request: Promise<T>): Promise<T> {
  try {
    return await request;
  } catch (error) {
    if (!(error instanceof RefusedError) || error.code !== GAP_UNANSWERED.code) throw error;
    const question = await findGapQuestion(store);
    if (question === null) {
      // Storing the loss may have begun a hold.
      await requireNoHold(store);
      throw error;
    }
    await markRefusedIfOpen(store);
    const { version, missingSince } = question;
    throw unconfirmed(
      error.code,
      error.detail,
      { version },
      { missingSince, answerAt: 'POST /data-gap/answers' },
    );
  }
}
