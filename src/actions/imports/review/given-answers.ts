/** Checks the answers that a caller gives (IMP-30). */
import { isAnswerCode, QUESTION_CODES } from '../../../domain/imports/answer-codes.ts';
import { readChoice, type ShownDifference, SUGGESTED } from '../../../domain/imports/difference.ts';
import type { Answers, Question } from '../../../domain/imports/question.ts';
import { optionsOfItem } from '../../../domain/imports/question-items.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { listDifferencesByCode } from '../../../store/imports/differences.ts';
import type { StoredImport } from '../../../store/imports/imports.ts';

/** An empty value takes an answer back, and the answer to a difference that is gone has no effect. @throws RefusedError */
export async function requireValidAnswers(
  db: Db,
  { id, layout }: StoredImport,
  given: Answers = {},
): Promise<void> {
  const questions = layout?.questions ?? [];
  const asked = questions.map(({ code }) => code);
  const unknown = Object.keys(given).find((code) => !asked.includes(code) && !isAnswerCode(code));
  if (unknown !== undefined) throw unknownCode(unknown, [...new Set([...asked, ...QUESTION_CODES])]);
  for (const question of questions) {
    for (const item of question.items ?? []) {
      const answer = given[item.code];
      if (answer)
        requireChoice(item.heading, { ...question, options: optionsOfItem(question, item) }, answer);
    }
    const answer = question.differences && given[question.code];
    if (!answer) continue;
    if (question.isRowByRow) throw answerEachRow(question.code);
    if (!question.options.some(({ value, takes }) => takes && answer === `${value}:${SUGGESTED}`))
      requireChoice(question.code, question, answer);
  }
  const codes = Object.keys(given).filter((code) => /^ROW_[0-9A-F]{20}$/.test(code) && given[code] !== '');
  const found = codes.length === 0 ? [] : await listDifferencesByCode(db, id, codes);
  for (const { code, stationNo, shown, ...line } of found) {
    const question = questions.find((one) => one.differences && one.code === line.question);
    if (question !== undefined) requireChoice(stationNo, question, given[code!]!, shown!.options);
  }
}

function requireChoice(
  subject: string,
  question: Question,
  answer: string,
  details: ShownDifference['options'] = {},
): void {
  if (readChoice(question, answer, details) !== null) return;
  const offered = question.options.filter(({ value }) => !details[value]?.isUnavailable);
  const chosen = offered.find(({ value, takes }) => takes && answer.split(':')[0] === value);
  if (chosen === undefined) {
    const values = offered.map(({ value }) => value).join(', ');
    throw invalidAnswer(
      `${subject}: the answer must be one of ${values}.`,
      `${subject}：回答须为 ${values} 之一。`,
    );
  }
  const { earliest, latest } = details[chosen.value] ?? {};
  const [form, noun] = chosen.takes === 'month' ? ['YYYY-MM', '月份'] : ['YYYY-MM-DD', '日期'];
  const en = [
    `a ${chosen.takes} (${form})`,
    earliest && `not before ${earliest}`,
    latest && `not after ${latest}`,
  ];
  const zh = [`${noun}（${form}）`, earliest && `不早于 ${earliest}`, latest && `不晚于 ${latest}`];
  throw invalidAnswer(
    `${subject}: “${chosen.label.en}” needs ${en.filter(Boolean).join(', ')}.`,
    `${subject}：“${chosen.label.zh}”须填写${zh.filter(Boolean).join('，')}。`,
  );
}

function invalidAnswer(en: string, zh: string): RefusedError {
  return new RefusedError('invalid', 'INVALID_ANSWER', { en, zh });
}

function unknownCode(code: string, valid: readonly string[]): RefusedError {
  return new RefusedError('invalid', 'NO_SUCH_QUESTION', {
    en: `There is no question ${code}. Use the code of a listed item or difference, or one of: ${valid.join(', ')}.`,
    zh: `没有代码为 ${code} 的问题。请使用所列条目或差异的代码，或以下代码之一：${valid.join('、')}。`,
  });
}

function answerEachRow(code: string): RefusedError {
  return invalidAnswer(`${code} must be answered row by row.`, `${code} 须逐行回答。`);
}
