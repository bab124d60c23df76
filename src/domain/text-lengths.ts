/** How long the texts may be that people type. The API enforces these limits, and the console's fields use them. */

export const PASSWORD_LENGTH_MIN = 10;
export const PASSWORD_LENGTH_MAX = 200;
/** The reason for a change, which is kept in the audit. */
export const REASON_LENGTH_MAX = 500;
/** Why a payment failed or was returned, in the bank's words. */
export const BANK_REASON_LENGTH_MAX = 255;
/** Why a bill was rejected or a payment was returned, for the partner. */
export const PARTNER_REASON_LENGTH_MAX = 255;
/** A note on a station's month. */
export const NOTE_LENGTH_MAX = 1000;
export const PARTNER_NAME_LENGTH_MAX = 120;
export const KEY_LABEL_LENGTH_MAX = 64;
