/** The doubts that a row can raise, and the question that settles each (IMP-7). */
import { joinSentences, type Text } from '../text.ts';
import type { Difference } from './difference.ts';
import type { RowRefusal } from './import.ts';
import type { Answers, Question, QuestionItem } from './question.ts';

export interface Doubt {
  readonly question: Question;
  /** A sentence about this row. */
  readonly finding: Text;
  /** The answers that this row does not take. */
  readonly unavailable?: readonly string[];
  /** For a word of a bank: the known words that each answer stands for. */
  readonly cellsOf?: Readonly<Record<string, Readonly<Record<string, string | null>>>>;
  /** The code of the refusal while there is no answer, if it is not that of the question. */
  readonly refusalCode?: string;
  /** It is listed with both values, and can have its own answer (IMP-29). */
  readonly difference?: Difference;
  readonly item?: QuestionItem;
  /** The answer is remembered under this digest of the text and its roof (IMP-66). */
  readonly textDigest?: string | undefined;
  /** It is asked although another answer leaves the row out. */
  readonly isAskedIfLeftOut?: boolean;
}

export interface AnsweredDoubt extends Doubt {
  readonly answer: string | null;
  /** The month or date, if the chosen option takes one. */
  readonly when?: string;
}

export interface AskedQuestion extends Question {
  /** Absent for a question about the whole table. */
  readonly rows?: number;
  /** For a question with differences or items: the rows without an answer. */
  readonly openRows?: number;
  readonly differences?: { readonly remembered: number; readonly effect: string | null };
  readonly items?: readonly (QuestionItem & { readonly rows: number })[];
}

export const LIKELY_ANSWERS = { LIKELY_ANSWERS: 'take' } as const;
export const takesLikely = (answers: Answers | undefined): boolean => answers?.LIKELY_ANSWERS === 'take';

/** Stored among the answers of every import. Without it, a worker of release 0.7.0 would leave questions out. */
export const REVIEW_MARKER = { REVIEW: 'take' } as const;

/** A value that the question does not offer is no answer. */
export function findAnswer(question: Question, answers: Answers = {}): string | null {
  const { code, options, likely, hasNoPresetInReview } = question;
  const isPreset = takesLikely(answers) && !hasNoPresetInReview;
  const given = answers[code] ?? (isPreset ? likely : undefined);
  return options.find(({ value }) => value === given)?.value ?? null;
}

/** Stands for the answers of a question whose differences or items are all answered one by one. */
export const ANSWERED_EACH = 'each';

/** Null while any of its rows has no answer. */
export function answerOf(question: AskedQuestion, answers: Answers = {}): string | null {
  if (question.openRows === undefined) return findAnswer(question, answers);
  return question.openRows > 0 ? null : answers[question.code] || ANSWERED_EACH;
}

export const option = (value: string, en: string, zh: string) => ({ value, label: { en, zh } });
const SKIP = option('skip', 'Leave these rows out', '不导入这些行');

export const STRUCK_THROUGH: Question = {
  code: 'STRUCK_THROUGH',
  text: { en: 'Some rows are struck through. Are these rows still valid?', zh: '带删除线的行是否有效？' },
  options: [SKIP, option('take', 'They count: import them', '有效，照常导入')],
};

export const NOT_PAID: Question = {
  code: 'NOT_PAID',
  text: {
    en: 'The file marks some rows as not paid. Were these rows in fact paid?',
    zh: '文件中标为未付的行，是否已经付款？',
  },
  options: [
    option('skip', 'Not paid: leave them out', '未付款，不导入这些行'),
    option('take', 'Paid: record them', '已付款，照常录入'),
  ],
};

export const CAME_BACK: Question = {
  code: 'CAME_BACK',
  text: {
    en: 'Some rows mention a return, a failure or a credit. Did the money in these rows come back?',
    zh: '写有退票、失败或贷方入账的行，款项是否已退回？',
  },
  options: [
    option('returned', 'It came back: the households were not paid', '已退回，农户未收到款'),
    option('take', 'The households have the money: record the payments', '农户已收到款，按已付录入'),
  ],
};

const RIGHT_STATIONS = option('take', 'The stations are right: import the rows', '电站无误，照常导入');

export const OTHER_HOUSEHOLD: Question = {
  code: 'OTHER_HOUSEHOLD',
  text: {
    en:
      'In some rows, the household name differs from the name stored for the station. ' +
      'A column may have shifted. Are the stations in these rows correct?',
    zh: '户主姓名与系统不符的行，电站是否正确？表格可能有错行。',
  },
  options: [SKIP, RIGHT_STATIONS],
};

/** The bank has moved this money, so its rows cannot be left out (RES-1). */
export const OTHER_HOUSEHOLD_IN_RESULTS: Question = {
  ...OTHER_HOUSEHOLD,
  options: [option('wait', 'Keep the rows, and decide each later', '先保留，稍后逐笔处理'), RIGHT_STATIONS],
};

export const SIMILAR_NUMBER: Question = {
  code: 'SIMILAR_NUMBER',
  text: {
    en:
      'Do station numbers that differ only in leading zeros, letter ' +
      'case or full-width characters mean the same station?',
    zh: '仅前导零、大小写或全半角不同的站号，是否为同一电站？',
  },
  options: [
    option('same', 'The same station: use the existing number', '是同一电站，使用已有站号'),
    option('take', 'Different stations: use the numbers as written', '是不同的电站，按文件中的站号导入'),
    SKIP,
  ],
};

export const SIMILAR_COMPANY: Question = {
  code: 'SIMILAR_COMPANY',
  text: {
    en:
      'Do names that differ only in brackets, spaces, letter case or ' +
      'full-width characters mean the same project company?',
    zh: '仅括号、空格、大小写或全半角不同的名称，是否为同一项目公司？',
  },
  options: [
    option('same', 'The same company: use the existing name', '是同一公司，使用已有名称'),
    option('take', 'Different companies: use the names as written', '是不同的公司，按文件中的名称导入'),
    SKIP,
  ],
};

/** The answer that a row about a payment is kept as an open bank result. */
export const KEEP = 'wait';

/** Null if every doubt is answered, and no answer keeps the row for a clerk. */
export function refusalOfDoubts(doubts: readonly AnsweredDoubt[] = []): RowRefusal | null {
  const open = doubts.filter(({ answer }) => answer === null || answer === KEEP);
  if (open.length === 0) return null;
  const questions = [...new Set(open.map(({ question }) => question))];
  return {
    code: [NOT_PAID, CAME_BACK].includes(questions[0]!)
      ? 'RESULT_UNCLEAR'
      : (open[0]!.refusalCode ?? questions[0]!.code),
    message: joinSentences([...open.map(({ finding }) => finding), ...questions.map(({ text }) => text)]),
  };
}

export function leftOutNote({ finding }: Doubt): RowRefusal {
  const leftOut = {
    en: 'The row is left out because of the answer to an import question.',
    zh: '按所作回答，此行不导入。',
  };
  return { code: 'LEFT_OUT', message: joinSentences([finding, leftOut]) };
}

const STRUCK: Doubt = {
  question: STRUCK_THROUGH,
  finding: { en: 'The row is struck through.', zh: '此行带有删除线。' },
};

/** A download of refused rows has lost the line through a row, but has the reason (IMP-5). */
export function doubtsOfStrike(row: {
  readonly isStruck?: true;
  readonly written: readonly (string | null)[];
}): Doubt[] {
  const { en, zh } = STRUCK.finding;
  return row.isStruck || row.written.some((cell) => cell?.includes(en) || cell?.includes(zh)) ? [STRUCK] : [];
}
