/**
 * For tests whose subject is not the confirmation: a person who reads a refusal, and repeats the request with its
 * `toConfirm` (CNF-1). Any refusal with another code reaches the test.
 */
import { expect } from 'chai';
import { RefusedError } from '../../../src/errors/errors.ts';

interface Problem {
  readonly code?: string;
  readonly toConfirm?: { readonly verifications?: readonly { readonly partnerBillId: string }[] };
  readonly toChoose?: { readonly side?: unknown };
  readonly faults?: readonly { readonly partnerBillId: string; readonly code: string }[];
}

/** @returns a function whose `send` returns the response, or throws an error that contains the problem document */
export function confirming(...codes: readonly string[]) {
  const asks = (problem: Problem | undefined) => codes.includes(problem?.code ?? '') && answerTo(problem!);
  return async <Body extends object, Result>(
    body: Body,
    send: (body: Body) => Promise<Result>,
  ): Promise<Result> => {
    let toConfirm: ReturnType<typeof asks>;
    try {
      const result = await send(body);
      toConfirm = asks((result as { body?: Problem } | undefined)?.body);
      if (!toConfirm) return result;
    } catch (error) {
      toConfirm = asks(problemOf(error));
      if (!toConfirm) throw error;
    }
    return send({ ...body, ...toConfirm });
  };
}

/** `toConfirm` suggests no answer about a large excess. This person takes it for extra rent. */
function answerTo({ toConfirm, toChoose, faults }: Problem): object | undefined {
  if (toChoose === undefined) return toConfirm;
  if (toChoose.side === undefined) return { ...toConfirm, largeExcess: 'EXTRA_RENT' };
  const isAsked = (id: string) =>
    faults!.some((one) => one.partnerBillId === id && one.code === 'LARGE_EXCESS');
  const verifications = toConfirm!.verifications?.map((one) =>
    isAsked(one.partnerBillId) ? { ...one, side: 'PARTNER' } : one,
  );
  return verifications === undefined ? { ...toConfirm, side: 'PARTNER' } : { verifications };
}

function problemOf(error: unknown): Problem | undefined {
  if (error instanceof RefusedError) return { ...error.members, code: error.code };
  const json = /\{.*"toConfirm".*\}/.exec(error instanceof Error ? error.message : '');
  return json === null ? undefined : JSON.parse(json[0]);
}

/** A clerk who has seen the bills and their warnings, and takes a large excess for extra rent. */
export const confirmingBills = confirming('LARGE_EXCESS', 'WARNINGS_NOT_ACCEPTED', 'BILL_NOT_SEEN');
export const confirmingWarnings = confirming('WARNINGS_NOT_ACCEPTED', 'NEW_WARNINGS');
export const confirmingFlow = confirming('FLOW_AFFECTS_MONEY');
export const confirmingPlan = confirming('PLAN_NOT_SEEN');
export const confirmingBalance = confirming('OPENING_BALANCE_NOT_SEEN');

/**
 * @param refusal the body of a refused download
 * @param expected its reasons with their numbers of bills, such as `PAYMENT_STOPPED:3`
 * @returns the `despite` that confirms it
 */
export function despiteOf(refusal: string | Buffer, expected: string): string {
  const { despite } = JSON.parse(refusal.toString()).toConfirm;
  expect(despite.replaceAll(/:\w{12}(?=,|$)/g, '')).to.equal(expected);
  return despite;
}
