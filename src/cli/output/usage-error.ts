/** Turns commander's message about a wrong command line into one line, in the language of the terminal. */
import { escapeControls } from './print.ts';
import { say } from './say.ts';

/** Commander has only English messages. */
const TRANSLATIONS: readonly (readonly [english: RegExp, chinese: string])[] = [
  [/^error: /, '错误：'],
  [/unknown command/, '未知命令'],
  [/unknown option/, '未知选项'],
  [/ \(Did you mean (?:one of )?(.*)\?\)/, '（是否想输入 $1？）'],
  [/missing required argument/, '缺少参数'],
  [/required option (.*) not specified/, '缺少选项 $1'],
  [/option (.*) argument missing/, '选项 $1 缺少取值'],
  [/option (.*) argument (.*) is invalid\. /, '选项 $1 的值 $2 无效。'],
  [/command-argument value (.*) is invalid for argument ('.*?')\. /, '参数 $2 的值 $1 无效。'],
  [/option (.*) cannot be used with option (.*)/, '选项 $1 不能与 $2 同时使用'],
  [/too many arguments.* Expected (\d+) arguments? but got (\d+)\./, '参数过多：需要 $1 个，实际为 $2 个。'],
  [/Allowed choices are (.*)\./, '可选值：$1。'],
];

export function usageErrorLine(message: string): string {
  const en = escapeControls(message.trim().replaceAll('\n', ' '));
  const zh = TRANSLATIONS.reduce((line, [english, chinese]) => line.replace(english, chinese), en);
  return say({ en, zh });
}
