/** Texts for the audit log. */
import { OPERATION_WORDS } from '../../../src/domain/audit/operation-words.ts';
import type { Language } from '../../../src/domain/text.ts';
import { type Words, wordsIn } from '../../../src/domain/words.ts';
import type { Say } from '../texts/say.ts';

const ACTIONS: Words = OPERATION_WORDS;
/** The names under which the audit records work that no user has done. */
const ACTORS: Words = {
  'admin-token': { en: 'an API client (admin token)', zh: '程序（管理令牌）' },
  'command-line': { en: 'the command line', zh: '命令行' },
  scheduler: { en: 'the system (scheduled)', zh: '系统（定时）' },
  system: { en: 'the system', zh: '系统' },
};

export const audit = (t: Say, language: Language) => ({
  title: t('Audit log', '操作记录'),
  about: t('Who changed what, when and why. Newest first.', '谁在什么时候改了什么，为什么。最新的在前。'),
  empty: t('No change matches these filters.', '没有符合条件的操作。'),
  time: t('Time', '时间'),
  who: t('User', '操作人'),
  action: t('Action', '操作'),
  subject: t('Subject', '涉及'),
  reason: t('Reason', '原因'),
  noReason: t('none given', '未填写'),
  change: t('Change', '更改内容'),
  anyTime: t('Time', '时间'),
  order: t('Order number or payment reference', '付款单号或付款参考号'),
  onlyAbout: (name: string) => t(`Only ${name}`, `仅看：${name}`),
  showHistory: t('related changes', '相关操作'),
  actions: wordsIn(language, ACTIONS),
  actionName: (code: string) => ACTIONS[code]?.[language] ?? code,
  actorName: (name: string) => (Object.hasOwn(ACTORS, name) ? ACTORS[name]![language] : name),
  releaseEarlier: t('Earlier payment orders', '以前所在的付款单'),
  releaseQuestion: t('Who removed the bill from the order, and why?', '谁移出的？为什么？'),
  releasedBy: (who: string, time: string) =>
    t(`Removed from the order by ${who} on ${time}`, `${who}于${time}移出付款单`),
  releasedAfterSubmit: (who: string, time: string) =>
    t(
      `Removed from the order automatically on ${time}, after ${who} submitted a payment order`,
      `${who}提交付款后，系统于${time}自动移出`,
    ),
  releasedUnknown: (time: string) =>
    t(`Removed from the order on ${time}; no user was recorded`, `${time}移出付款单，没有操作人记录`),
  releaseReason: (why: string) => t(`Reason for removal: ${why}`, `移出原因：${why}`),
  releaseNote: (note: string) => t(`Reason given: ${note}`, `说明：${note}`),
  orderHistory: t('All changes of this payment order', '这张付款单的全部操作'),
  notReleased: t('This bill has never been removed from a payment order.', '这张账单从未移出付款单。'),
});
