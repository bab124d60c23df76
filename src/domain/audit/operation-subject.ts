/** The subject of an audit entry, such as a partner or a bill. It follows from the action's name. */
import { OPERATION_WORDS, type OperationAction } from './operation-words.ts';

export const SUBJECT_KINDS = [
  'PARTNER',
  'STATION',
  'OWN_STATION',
  'COMPANY',
  'BILL',
  'ORDER',
  'SESSION',
  'RELEASE',
  'TASK',
  'STAGE',
  'USER',
  'OTHER',
] as const;
export type SubjectKind = (typeof SUBJECT_KINDS)[number];

/** The first prefix that matches the action's name decides. */
const KINDS: readonly (readonly [prefix: string, kind: SubjectKind])[] = [
  ['PARTNER_BILL_', 'STATION'],
  ['PARTNER_', 'PARTNER'],
  ['CREDENTIAL_', 'PARTNER'],
  ['SNAPSHOT_CREATE', 'PARTNER'],
  ['FULL_REFRESH', 'PARTNER'],
  ['STATION_MAPPING_', 'STATION'],
  ['EARLIER_PAYMENT_', 'STATION'],
  // The station is gone, so the target is its number.
  ['PLATFORM_STATION_WITHDRAW', 'OTHER'],
  ['PLATFORM_STATION_', 'OWN_STATION'],
  ['HOUSEHOLD_EVENT_', 'OWN_STATION'],
  ['REGISTER_', 'OWN_STATION'],
  ['PROJECT_COMPANY_', 'COMPANY'],
  ['PAYEE_', 'OWN_STATION'],
  ['PAYING_ACCOUNT_', 'COMPANY'],
  ['BANK_', 'COMPANY'],
  ['BILL_VERIFICATION', 'BILL'],
  ['DEDUCTION_APPROVE', 'BILL'],
  ['PROPOSAL_', 'BILL'],
  ['KEPT_EXCESS_END', 'BILL'],
  ['RAISE_SHRINK', 'BILL'],
  ['OWNER_DECISION_', 'OWN_STATION'],
  ['DOUBLE_PAYMENT_', 'BILL'],
  ['OVERPAYMENT_', 'BILL'],
  ['PAYMENT_SESSION_', 'SESSION'],
  ['PAYMENT_', 'ORDER'],
  ['LOCK_RELEASE', 'RELEASE'],
  // A manual run may concern many tasks, so it has no single subject.
  ['TASK_RUN', 'OTHER'],
  ['TASK_', 'TASK'],
  ['STAGE_', 'STAGE'],
  ['USER_', 'USER'],
];

export function actionsOn(kind: SubjectKind): OperationAction[] {
  return (Object.keys(OPERATION_WORDS) as OperationAction[]).filter((action) => subjectKind(action) === kind);
}

export function subjectKind(action: string): SubjectKind {
  return KINDS.find(([prefix]) => action.startsWith(prefix))?.[1] ?? 'OTHER';
}
