/** Compares the results of the payment scenes with the expected ones. Each difference is a sentence. Pure functions. */
import type { Text } from '../../src/domain/text.ts';

/**
 * The state at the end of each scene. `locks` are those of the scene's own submit. `others` and `order` are the locks
 * of the published order, which must stay.
 */
export interface PaymentScenes {
  /** An order of four bills is submitted and published. */
  readonly published: SceneState;
  /** Another clerk submits two bills, one of which is already in that order. */
  readonly failed: SceneState;
  /** A release of the published order's locks is requested and refused. */
  readonly refused: SceneState;
  /** A revision of the order becomes invalid while it is being submitted. */
  readonly revised: SceneState;
  /** The results of the audit and the bank release all four bills. */
  readonly results: SceneState;
}

type SceneState = Readonly<Record<string, string | null>>;

export const EXPECTED_PAYMENT_SCENES: PaymentScenes = {
  published: { session: 'PUBLISHED', locks: '4 ACTIVE' },
  failed: {
    session: 'SUBMIT_FAILED',
    failureCode: 'BILL_LOCK_CONFLICT',
    locks: '1 RELEASED for BUILD_FAILED',
    others: '4 ACTIVE',
  },
  refused: { code: 'RELEASE_NOT_IMPLIED', locks: '4 ACTIVE' },
  revised: {
    session: 'CANCELLED',
    failureCode: 'INVALID_REVISE_SESSION',
    version: 'CANCELLED',
    locks: '1 RELEASED for INVALID_REVISE_SESSION',
    order: '4 ACTIVE',
  },
  results: {
    locks:
      '1 RELEASED for PAYMENT_FAIL, 2 RELEASED for PAYMENT_SUCCESS, 1 RELEASED for REVIEW_APPROVED_UNQUALIFIED',
  },
};

/** @returns an empty list if everything is as expected */
export function paymentFaults(seen: PaymentScenes): Text[] {
  return Object.entries(EXPECTED_PAYMENT_SCENES).flatMap(([scene, wanted]) =>
    Object.entries(wanted as SceneState).flatMap(([name, required]) => {
      const actual = seen[scene as keyof PaymentScenes][name] ?? null;
      if (actual === required) return [];
      return [
        {
          en: `payment scenario "${scene}": ${name} is ${actual}, must be ${required}`,
          zh: `付款场景“${scene}”：${name} 为 ${actual}，应为 ${required}`,
        },
      ];
    }),
  );
}
