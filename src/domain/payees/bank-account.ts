/** The bank accounts of households and project companies (PYE-1). */

/** `PAYEE`: the account that gets a station's rent. `PAYING`: the account from which a project company pays. */
export const ACCOUNT_KINDS = ['PAYEE', 'PAYING'] as const;
export type AccountKind = (typeof ACCOUNT_KINDS)[number];

/** The newest version that is not `REJECTED` is in force. Money moves only while it is `APPROVED`. */
export const ACCOUNT_STATUSES = ['WAITING', 'APPROVED', 'REJECTED', 'HELD'] as const;
export type AccountStatus = (typeof ACCOUNT_STATUSES)[number];
