/**
 * The duties of a company's own systems. A limited token has one duty instead of roles, and reaches only the routes that
 * declare this duty (USR-24).
 */

export const DUTIES = ['platform', 'approval', 'treasury'] as const;
export type Duty = (typeof DUTIES)[number];
