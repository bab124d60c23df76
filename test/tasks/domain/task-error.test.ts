/** The errors of tasks as codes with values: their texts in both languages, after a trip through the stored form. */
import { expect } from 'chai';
import { explainTaskText } from '../../../src/domain/tasks/explain-task-text.ts';
import {
  codedText,
  errorTextIn,
  storedError,
  type TaskError,
  taskError,
} from '../../../src/domain/tasks/task-error.ts';
import { TASK_TEXTS } from '../../../src/domain/tasks/task-error-words.ts';
import { TASK_EXPLANATIONS } from '../../../src/domain/tasks/task-explanations.ts';
import { causeOf, TaskFailure, toFailure } from '../../../src/errors/errors.ts';

function shown(error: TaskError) {
  const { errorMessage, errorValues } = JSON.parse(JSON.stringify(storedError(error)));
  return {
    en: errorTextIn('en', errorMessage, errorValues),
    zh: errorTextIn('zh', errorMessage, errorValues),
  };
}

describe('the texts of task errors', () => {
  it('ENG-22 an error is shown with its values in both languages; a suffix of its key is no part of the code', () => {
    const failure = new TaskFailure('ACCOUNT_MISSING.named', { accountId: '7', platformStationId: '31' });
    expect(failure.code).to.equal('ACCOUNT_MISSING');
    expect(shown(failure)).to.deep.equal({
      en: 'Account 7 of platform station 31 does not exist any more',
      zh: '账户 7（我方电站 31）已不存在',
    });
    // @ts-expect-error A missing value does not compile.
    taskError('ACCOUNT_MISSING.named', { accountId: '7' });
  });

  it('ENG-22 each text has the same values in both languages, and a Chinese sentence', () => {
    const namesIn = (sentence: string) => [...(sentence.match(/\{\w+\}/g) ?? [])].sort();
    for (const [key, [en, zh]] of Object.entries(TASK_TEXTS)) {
      expect(namesIn(zh), key).to.deep.equal(namesIn(en));
      if (key !== 'several') expect(zh, key).to.match(/\p{Script=Han}/u);
    }
  });

  it('ENG-22 a value may be another error or a list; the error of a library is not translated', () => {
    const inner = new TaskFailure('SUBMIT_CONTEXT_MISSING', { row: codedText('session', { id: '7' }) });
    expect(shown(taskError('NOT_CLAIMED', causeOf(inner))).zh).to.equal('任务无法开始：会话 7 不存在');
    const left = [codedText('task', { id: 5 }), codedText('lock', { id: 9 })];
    expect(shown(taskError('SESSION_NOT_SAFE', { sessionId: '7', left }))).to.deep.equal({
      en: 'Session 7 still has: task 5; lock 9',
      zh: '会话 7 仍有：任务 5；占用锁 9',
    });
    const refused = new Error('connect ECONNREFUSED');
    expect(shown(toFailure(refused)).zh).to.equal('connect ECONNREFUSED');
    expect(shown(taskError('NOT_CLAIMED', causeOf(refused))).zh).to.equal(
      '任务无法开始：connect ECONNREFUSED',
    );
  });

  it('ENG-22 a reason stays a code in English and is a word in Chinese', () => {
    const bill = { partnerBillId: '359', platformStationId: '31', billYearMonth: '2026-08' };
    const { en, zh } = shown(taskError('BILL_LOCK_CONFLICT', { ...bill, reason: 'LOCKED_BY_ORDER:3' }));
    expect(en).to.match(/cannot be reserved: LOCKED_BY_ORDER:3$/);
    expect(zh).to.match(/不能加入付款单：已在其他付款单中（3）$/);
    const counts = { versionId: '3', releasedCount: 12, batchCount: 2 };
    expect(shown(taskError('released', { reason: 'PAYMENT_FAIL', ...counts })).zh).to.equal(
      '付款失败，版本 3：分批释放了 12 个占用锁（2 批），没有剩余',
    );
  });

  it('ENG-22 the console finds the explanation of each stored text, and keeps all its values', () => {
    const namesIn = (sentence: string) => [...(sentence.match(/\{\w+\}/g) ?? [])];
    const filled = (sentence: string) => sentence.replace('{row}', 'batch 4');
    for (const [key, explanation] of Object.entries(TASK_EXPLANATIONS)) {
      const [stored] = TASK_TEXTS[key as keyof typeof TASK_TEXTS];
      expect(namesIn(explanation), key).to.have.members(namesIn(stored));
      expect(explainTaskText(filled(stored)), key).to.equal(filled(explanation));
    }
  });

  it('ENG-22 the console shows codes and nested texts in words, and leaves other texts unchanged', () => {
    const bill = { partnerBillId: '359', platformStationId: '31', billYearMonth: '2026-08' };
    const { en, zh } = shown(taskError('BILL_LOCK_CONFLICT', { ...bill, reason: 'LOCKED_BY_ORDER:3' }));
    expect(explainTaskText(en)).to.match(/Reason: In another payment order \(id 3\)$/);
    expect(explainTaskText('Session 7 still has: task 5; lock 9')).to.match(/: task 5; bill reservation 9$/);
    for (const other of [zh, null, 'connect ECONNREFUSED', 'There is no space left'])
      expect(explainTaskText(other)).to.equal(other);
  });

  it('ENG-22 a value stays as it is, also with braces or several lines; a long one is cut between characters', () => {
    const actor = '{actor} $& \nlock 9';
    expect(shown(taskError('SUBMIT_CANCEL', { actor })).zh).to.equal(`由 ${actor} 撤销`);
    const long = taskError('SUBMIT_CANCEL', { actor: `x${'🌞'.repeat(600)}` });
    expect(String(long.coded!.values.actor).isWellFormed()).to.equal(true);
    expect(shown(long).zh)
      .to.match(/^由 x🌞/u)
      .and.have.length(1_000);
  });

  it('ENG-22 the stored text is shown if it has no values, the values of an earlier error, or an unknown key', () => {
    const { coded } = taskError('NOTHING_TO_PAY', {});
    for (const values of [null, coded!, { key: 'OF_A_LATER_RELEASE', values: {} }])
      expect(errorTextIn('zh', 'There is no session 7', values)).to.equal('There is no session 7');
    expect(errorTextIn('zh', null, coded!)).to.equal(null);
  });
});
