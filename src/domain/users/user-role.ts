/** The roles of a user. They are independent: an admin can verify bills only with the additional role of a clerk. */

export const USER_ROLES = ['viewer', 'clerk', 'cashier', 'operator', 'admin'] as const;
export type UserRole = (typeof USER_ROLES)[number];

/** Adds the role `viewer`, which every user has, removes duplicates, and sorts the roles as in `USER_ROLES`. */
export function completeRoles(given: readonly UserRole[]): UserRole[] {
  return USER_ROLES.filter((role) => role === 'viewer' || given.includes(role));
}
