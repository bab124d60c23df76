/**
 * Writes the text of messages: plain sentences with counts and amounts in yuan, and links to the console. Several
 * pushes are combined in one message.
 *
 * Messages contain no household's data. The amount of a single bill shows what a household receives. So this amount is
 * left out, and so is every sum from which it could be calculated.
 *
 * A bill has an exception if it was refused, failed, skipped or cancelled.
 */

import { grouped } from '../../domain/decimal-text.ts';
import { describeDiskSpace, diskSpaceOf } from '../../domain/disk-space.ts';

import { moneyText, sumOf } from '../../domain/money.ts';
import { shanghaiTime } from '../../domain/month.ts';
import type { Language, Text } from '../../domain/text.ts';
import { rules as inspectionRules } from '../inspection/all.ts';
import type {
  BackupNews,
  DataGapNews,
  DiskNews,
  FindingsNews,
  News,
  PushNews,
  RuleNews,
  SignInNews,
} from './news.ts';

export interface Line {
  readonly text: string;
  /** The page of the console with the details. */
  readonly url: string | null;
}

export interface Message {
  readonly title: string;
  readonly lines: readonly Line[];
}

export interface Wording {
  readonly language: Language;
  /** Address of the console for people. Null: messages have no links. */
  readonly publicUrl: string | null;
}

/** How many pushes or rules a message names. The others are only counted. */
export const LISTED_MAX = 10;

/** @param news the events to report, all of one kind, oldest first */
export function composeMessage(news: readonly News[], wording: Wording, listedMax = LISTED_MAX): Message {
  const disk = news.findLast((one) => one.kind === 'DISK');
  if (disk !== undefined) return composeDiskMessage(disk, wording);
  const backup = news.findLast((one) => one.kind === 'BACKUP');
  if (backup !== undefined) return composeBackupMessage(backup, wording);
  const gap = news.findLast((one) => one.kind === 'DATA_GAP');
  if (gap !== undefined) return composeGapMessage(gap, wording);
  const signIns = news.filter((one) => one.kind === 'SIGN_IN');
  if (signIns.length > 0) return composeSignInMessage(signIns, wording);
  const pushes = latestOfEach(news.filter((one) => one.kind === 'PUSH'));
  const findings = news.filter((one) => one.kind === 'FINDINGS');
  const [firstPush] = pushes;
  if (firstPush === undefined) return composeFindingsMessage(sumUpFindings(findings), wording, listedMax);
  return pushes.length === 1
    ? composePushMessage(firstPush, wording)
    : composePushesMessage(pushes, wording, listedMax);
}

export function testMessage(wording: Wording): Message {
  const { translate, link } = wordsOf(wording);
  const text = translate({
    en: 'This is a test. Pushes with exceptions and new findings of the consistency check will be reported here.',
    zh: '这是一条测试消息。报送异常和巡检新发现将发送到这里。',
  });
  return {
    title: translate({ en: 'Rooftally: test message', zh: 'Rooftally：测试消息' }),
    lines: [{ text, url: link('/today') }],
  };
}

/** A note for a message that may have arrived before: an earlier attempt got no answer. */
export function repeatedLine({ language }: Wording): Line {
  const text: Text = {
    en: '(This message may have been sent before: no response was received.)',
    zh: '（此消息可能已发送过：上次未收到应答。）',
  };
  return { text: text[language], url: null };
}

/** Keeps only the latest news of each push, because a retried push may have several. */
export function latestOfEach(pushes: readonly PushNews[]): PushNews[] {
  return [...new Map(pushes.map((push) => [push.pushId, push])).values()];
}

function composeDiskMessage({ freeBytes }: DiskNews, wording: Wording): Message {
  const { translate, link } = wordsOf(wording);
  return {
    title: translate({ en: 'Rooftally: disk space is low', zh: 'Rooftally：磁盘空间不足' }),
    lines: [{ text: translate(describeDiskSpace(diskSpaceOf(freeBytes))), url: link('/today') }],
  };
}

function composeBackupMessage({ lastSuccessTime }: BackupNews, wording: Wording): Message {
  const { translate, link } = wordsOf(wording);
  const time = lastSuccessTime && shanghaiTime(lastSuccessTime);
  const text = translate({
    en: `A backup has failed; the log says why. The last good one: ${time ?? 'none is known'}.`,
    zh: `备份失败，原因见日志。最近一次成功的备份：${time ?? '无记录'}。`,
  });
  const title = translate({ en: 'Rooftally: a backup has failed', zh: 'Rooftally：备份失败' });
  return { title, lines: [{ text, url: link('/today') }] };
}

function composeGapMessage({ missingSince }: DataGapNews, wording: Wording): Message {
  const { translate, link } = wordsOf(wording);
  const time = shanghaiTime(missingSince);
  const text = translate({
    en: `A payment list or bank file was refused, because data after ${time} (Shanghai) may be missing. A clerk or cashier must confirm the last download.`,
    zh: `北京时间 ${time} 之后的数据可能缺失，付款清单或银行文件的请求已被拒绝。须由财务人员或出纳确认最后一次下载。`,
  });
  const title = translate({ en: 'Rooftally: a payment waits for an answer', zh: 'Rooftally：付款等待确认' });
  return { title, lines: [{ text, url: link('/payment-hold') }] };
}

function composePushMessage(push: PushNews, wording: Wording): Message {
  const { translate, link } = wordsOf(wording);
  const [bills, exceptions] = [grouped(push.bills), grouped(push.exceptions)];
  const amount = disclosableAmount([push]);
  const rent: Text =
    amount === null
      ? EMPTY_TEXT
      : { en: `, ${grouped(amount)} yuan of rent`, zh: `，涉及租金 ${grouped(amount)} 元` };
  const name = plainName(push.partnerName);
  const text = translate({
    en: `Push ${push.pushNo ?? push.pushId} of ${name} has ended: ${exceptions} of ${bills} bills have exceptions${rent.en}.`,
    zh: `合作方「${name}」的报送 ${push.pushNo ?? push.pushId} 已处理完：${bills} 条账单中有 ${exceptions} 条异常${rent.zh}。`,
  });
  return {
    title: translate({ en: 'Rooftally: a push has exceptions', zh: 'Rooftally：报送有异常' }),
    lines: [{ text, url: link(`/pushes/${push.pushId}`) }],
  };
}

function composePushesMessage(pushes: readonly PushNews[], wording: Wording, listedMax: number): Message {
  const { translate, link } = wordsOf(wording);
  const amount = disclosableAmount(pushes);
  const rent: Text =
    amount === null
      ? EMPTY_TEXT
      : { en: `, ${grouped(amount)} yuan of rent`, zh: `，涉及租金 ${grouped(amount)} 元` };
  const exceptions = grouped(pushes.reduce((sum, push) => sum + push.exceptions, 0));
  const total = translate({
    en: `${exceptions} bills have exceptions in total${rent.en}.`,
    zh: `共 ${exceptions} 条账单异常${rent.zh}。`,
  });
  const mostFirst = pushes.toSorted((a, b) => b.exceptions - a.exceptions);
  const listed = mostFirst.slice(0, listedMax).map((push) => ({
    text: translate({
      en: `${plainName(push.partnerName)}, push ${push.pushNo ?? push.pushId}: ${grouped(push.exceptions)} of ${grouped(push.bills)} bills`,
      zh: `${plainName(push.partnerName)}，报送 ${push.pushNo ?? push.pushId}：${grouped(push.bills)} 条账单中 ${grouped(push.exceptions)} 条异常`,
    }),
    url: link(`/pushes/${push.pushId}`),
  }));
  const more = pushes.length - listed.length;
  const rest = translate({
    en: `and ${grouped(more)} more pushes`,
    zh: `另有 ${grouped(more)} 次报送`,
  });
  const count = grouped(pushes.length);
  return {
    title: translate({
      en: `Rooftally: ${count} pushes have exceptions`,
      zh: `Rooftally：${count} 次报送有异常`,
    }),
    lines: [
      { text: total, url: null },
      ...listed,
      ...(more > 0 ? [{ text: rest, url: link('/pushes') }] : []),
    ],
  };
}

/**
 * Returns the rent of the bills with exceptions, or null if it would reveal the rent of a single bill. That is so if
 * exactly one push has exactly one such bill: a reader could subtract the amounts of the other pushes from the sum.
 */
export function disclosableAmount(pushes: readonly PushNews[]): string | null {
  const single = pushes.filter(({ exceptions }) => exceptions === 1);
  return single.length === 1 ? null : moneyText(sumOf(pushes.map(({ amount }) => amount)));
}

/** Combines several inspections: counts all new findings, and keeps the latest total of each rule. */
export function sumUpFindings(findings: readonly FindingsNews[]): RuleNews[] {
  const rules = new Map<string, RuleNews>();
  for (const rule of findings.flatMap((news) => news.rules)) {
    const before = rules.get(rule.code)?.fresh ?? 0;
    rules.set(rule.code, { ...rule, fresh: before + rule.fresh });
  }
  return [...rules.values()];
}

/** A rule that is unknown here, such as one of a newer version, is shown by its code. */
const SHORT_NAMES = new Map(inspectionRules.map(({ code, shortName }) => [code, shortName]));

function composeFindingsMessage(rules: readonly RuleNews[], wording: Wording, listedMax: number): Message {
  const { translate, link } = wordsOf(wording);
  // `found` counts all findings of a rule, and `fresh` the new ones. `broken`: the rule could not be checked.
  const listed = rules.slice(0, listedMax).map(({ code, found, fresh, broken }) => {
    const { en, zh } = SHORT_NAMES.get(code) ?? { en: code, zh: code };
    return broken
      ? translate({ en: `${en}: this check failed`, zh: `${zh}：检查未能执行` })
      : translate({
          en: `${en}: ${grouped(found)} (${grouped(fresh)} new)`,
          zh: `${zh}：${grouped(found)} 处（新增 ${grouped(fresh)} 处）`,
        });
  });
  const more = rules.length - listed.length;
  const rest = translate({ en: `and ${more} more checks`, zh: `另有 ${more} 项检查` });
  const open = translate({ en: 'All findings, with what to do', zh: '全部发现及处理办法' });
  return {
    title: translate({
      en: 'Rooftally: new findings of the consistency check',
      zh: 'Rooftally：巡检有新发现',
    }),
    lines: [
      ...[...listed, ...(more > 0 ? [rest] : [])].map((text) => ({ text, url: null })),
      ...(wording.publicUrl === null ? [] : [{ text: open, url: link('/findings') }]),
    ],
  };
}

function composeSignInMessage(signIns: readonly SignInNews[], wording: Wording): Message {
  const { translate, link } = wordsOf(wording);
  const last = signIns.at(-1)!;
  const [user, address] = [plainName(last.user), plainName(last.clientAddress)];
  const time = shanghaiTime(last.time);
  const times = signIns.length === 1 ? 'once,' : `${signIns.length} times, last`;
  const text = translate({
    en: `${user} signed in with the password ${times} at ${time} (Shanghai) from ${address}. If this was not planned, reset the password.`,
    zh: `${user} 用密码登录了 ${signIns.length} 次，最近一次在北京时间 ${time}，来自 ${address}。如非事先安排，请重设其密码。`,
  });
  return {
    title: translate({
      en: 'Rooftally: the emergency admin has signed in',
      zh: 'Rooftally：应急管理员已登录',
    }),
    lines: [{ text, url: link('/users') }],
  };
}

const EMPTY_TEXT: Text = { en: '', zh: '' };

function wordsOf({ language, publicUrl }: Wording) {
  return {
    translate: (text: Text) => text[language],
    link: (page: string) => (publicUrl === null ? null : `${publicUrl}/console${page}`),
  };
}

const NAME_LENGTH_MAX = 40;

/** Removes characters that would create a link, a mention or a tag in one of the formats. */
function plainName(name: string): string {
  const plain = name.replace(/[<>[\]@`\p{Cc}]/gu, ' ').trim();
  return plain.length <= NAME_LENGTH_MAX ? plain : `${plain.slice(0, NAME_LENGTH_MAX - 1)}…`;
}
