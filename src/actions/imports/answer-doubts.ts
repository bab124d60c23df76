/** Finds the answer to each doubt of one check, and collects the differences from the books (IMP-29). */
import { readChoice } from '../../domain/imports/difference.ts';
import { type AnsweredDoubt, type Doubt, findAnswer, isReview } from '../../domain/imports/doubt.ts';
import type { Answers } from '../../domain/imports/question.ts';
import { findItemAnswer } from '../../domain/imports/question-items.ts';

export function answered(doubt: Doubt, answers: Answers = {}): AnsweredDoubt {
  const { question, formerQuestion = question, item, difference } = doubt;
  const choice = difference && readChoice(question, answers[question.code], difference.options);
  if (choice) return { ...doubt, ...choice };
  const answer =
    (item ? findItemAnswer(question, item, answers) : findAnswer(question, answers)) ??
    findAnswer(formerQuestion, answers);
  const isMild = doubt.isMildOutsideReview ? !isReview(answers) : doubt.isMild;
  if (answer === null && isMild) return { ...doubt, answer: 'take', isPassedOver: true };
  return { ...doubt, answer: answer === 'same' && doubt.cellsOf === undefined ? null : answer };
}
