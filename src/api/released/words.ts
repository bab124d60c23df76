/** Programs read exported files, so these keep their released words where the console has new ones. */
import type { Language, Text } from '../../domain/text.ts';
import { earlierWording } from './earlier-wording.ts';

/**
 * Restores the Chinese terms of release 0.3.0. Applied in order. The released English text decides, because one new term
 * may replace several released ones.
 */
const RELEASED: readonly (readonly [english: RegExp, now: string | RegExp, released: string])[] = [
  [/verif|verdict|check it|unqualified/i, '核对', '校核'],
  [/push/i, '重新报送', '重推'],
  [/push|older/i, '报送', '推送'],
  [/mapped/, '站号对照', '我方电站映射'],
  [/mapping/, '站号对照', '电站映射'],
  [/^Open a payment session/, '开始', '新建'],
  [/^\w+ a payment session|^Selecting$/, /付款|提交或修改|选择/, '选单'],
  [/cancel/i, '撤销', '取消'],
  [/withdraw/i, '撤销', '撤回'],
  [/taken? back/i, '冲销', '撤销'],
  [/^Held for/, /^待批准/, '暂缓，待批准'],
  [/held/i, /(?<!，)待批准|超额/, '暂缓'],
  [/although held/, '经批准后付款', '暂缓后获批准'],
  [/^Free/, /解除(.+)止付/, '恢复已暂停的$1'],
  [/^Hold/, /(.+账户)止付/, '暂停$1'],
  [/^Hold/, '全部止付', '暂停全部付款'],
  [/^Resume/, '解除全部止付', '恢复付款'],
  [/held|has asked/, '止付', '暂停'],
  [/^Suspended/, '暂不可用', '已暂停'],
  [/^Release bill/, '将账单移出付款单', '释放账单占用'],
  [/^release/, '移出', '释放'],
];

export function releasedWord(current: Text, language: Language): string {
  const word = earlierWording(current);
  const rules = language === 'zh' ? RELEASED.filter(([english]) => english.test(word.en)) : [];
  return rules.reduce((text, [, now, released]) => text.replace(now, released), word[language]);
}
