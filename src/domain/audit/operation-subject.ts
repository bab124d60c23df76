/** The subject of an audit entry, such as a partner or a bill. It follows from the action's name. */
import { STAGE_WORDS } from '../tasks/task-words.ts';
import { sameText, type Text } from '../text.ts';
import type { Words } from '../words.ts';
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

/** The targets of these actions are names or numbers that people know. */
const NAMED_TARGETS =
  /^(USER_|PROGRAM_TOKEN_|VILLAGE_LIST_|TAX_LIST_|PLATFORM_STATION_WITHDRAW|TASK_(?!RUN))/;

const UNNAMED_SUBJECTS: readonly (readonly [actions: RegExp, name: Text])[] = [
  [/SIGN_IN$/, { en: 'Console', zh: '控制台' }],
  [/^IMPORT_/, { en: 'Import', zh: '导入' }],
  [/^BULK_/, { en: 'Bulk action', zh: '批量操作' }],
  [/^CALLBACK_/, { en: 'Callback', zh: '回调' }],
  [/^PAYMENTS_/, { en: 'All payments', zh: '全部付款' }],
];

/** The label of a subject that has no name, or no longer exists. Most targets are internal ids, which are not shown. */
export function nameOfTarget(action: string, target: string): Text {
  if (NAMED_TARGETS.test(action)) return sameText(target);
  const kind = subjectKind(action);
  // The target is `partner:station number`.
  if (kind === 'STATION') return sameText(target.slice(target.indexOf(':') + 1));
  // The target of a manual run begins with its stage.
  if (kind === 'STAGE' || action === 'TASK_RUN')
    return (STAGE_WORDS as Words)[target.split(' ')[0]!] ?? sameText(target);
  return UNNAMED_SUBJECTS.find(([actions]) => actions.test(action))?.[1] ?? sameText('–');
}
