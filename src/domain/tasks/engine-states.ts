/** The kinds and states of the task engine's slots, guards and pauses, as operators see them. */

/** `EXPIRED`: the slot still has a holder, but its lease has ended. */
export const SLOT_STATES = ['FREE', 'HELD', 'EXPIRED'] as const;
export type SlotState = (typeof SLOT_STATES)[number];

/** A guard row protects either a partner's station or one of ours. */
export type GuardKind = 'PARTNER_STATION' | 'PLATFORM_STATION';

/** A pause stops either a stage or a partner. */
export const PAUSE_KINDS = ['STAGE', 'PARTNER'] as const;
export type PauseKind = (typeof PAUSE_KINDS)[number];
