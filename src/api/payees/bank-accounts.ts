/** Payees and paying accounts: list their versions, enter one, decide on it, and see its number (PYE rules). */

import { z } from 'zod';
import {
  approveAccount,
  approveAccounts,
  freeAccount,
  holdAccount,
  rejectAccount,
  revealNumber,
} from '../../actions/payees/decide-accounts.ts';
import { type Entered, enterAccount } from '../../actions/payees/enter-accounts.ts';
import { noSuchAccount } from '../../actions/payees/refusals.ts';
import { noSuchCompany } from '../../actions/stations/change-companies.ts';
import { addMonths } from '../../domain/month.ts';
import {
  ACCOUNT_KIND_WORDS,
  ACCOUNT_STATUS_WORDS,
  ACCOUNT_WARNING_WORDS,
} from '../../domain/payees/account-words.ts';
import {
  ACCOUNT_KINDS,
  ACCOUNT_STATUSES,
  ACCOUNT_WARNINGS,
  APPROVED_TOGETHER_MAX,
} from '../../domain/payees/bank-account.ts';
import { FIRST_OWNER } from '../../domain/stations/periods.ts';
import type { Db } from '../../store/db.ts';
import { type AccountFilter, findLastHousehold, listAccounts } from '../../store/payees/account-lists.ts';
import { listOwnerChanges } from '../../store/stations/periods.ts';
import { loadProjectCompanies } from '../../store/stations/station-lists.ts';
import { billMonth, id as givenId } from '../body-fields.ts';
import { confirms } from '../confirmations.ts';
import { count, id, month, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { authorOf, reasonBody } from '../reason-body.ts';
import { type Call, command, list, show } from '../route.ts';
import { notFound as noSuchStation } from '../stations/stations.ts';
import { accountView, accountWarning, bankAccount, getAccount } from './account-view.ts';

const listAll = list('GET /bank-accounts', {
  id: 'listBankAccounts',
  summary: 'List the versions of payees and paying accounts, newest first',
  duties: ['platform', 'approval'],
  filters: {
    kind: filter.oneOf(ACCOUNT_KINDS, 'Only payees, or only paying accounts.'),
    status: filter.oneOf(ACCOUNT_STATUSES, 'Only versions with this status.'),
    warning: filter.oneOf(ACCOUNT_WARNINGS, 'Only versions with this warning.'),
    importId: filter.id('Only versions that this import has entered.'),
    platformStationId: filter.id('Only the payees of this station of ours.'),
    projectCompanyId: filter.id('Only the paying accounts of this project company.'),
    stationSelection: filter.stationSelection,
    sameNumberAs: filter.id('Only versions with the same account number as the version with this id.'),
  },
  item: bankAccount,
  pageName: 'BankAccounts',
  file: {
    name: { en: 'bank-accounts', zh: '银行账户' },
    columns: [
      'kind',
      'platformStationNo',
      'householdName',
      'projectCompanyName',
      column('holder', 'Holder', '收款户名'),
      column('accountNo', 'Account number', '收款账号'),
      column('bankName', 'Bank', '开户行'),
      column('bankCode', 'Bank code', '联行号'),
      column('fromMonth', 'Payee from', '收款起始账期'),
      'status',
      column('warnings', 'Warnings', '提醒'),
      column('replaces.holder', 'Holder before', '原户名'),
      column('replaces.accountNo', 'Account number before', '原账号'),
      column('enteredBy', 'Entered by', '录入人'),
      'createTime',
      column('decidedBy', 'Decided by', '复核人'),
      column('province', 'Bank’s province', '开户省份'),
      column('city', 'Bank’s city', '开户城市'),
      column('customerNo', 'Customer number', '客户号'),
    ],
    words: { kind: ACCOUNT_KIND_WORDS, status: ACCOUNT_STATUS_WORDS, warnings: ACCOUNT_WARNING_WORDS },
  },
  async read({ store }, given, { cursor, limit }) {
    const { items, nextCursor } = await listAccounts(store, given, { beforeId: readIdCursor(cursor), limit });
    return { items: items.map(accountView), nextCursor };
  },
});

/** Far more than a station gets in the twenty years of a lease. */
const VERSIONS_MAX = 500;

const NO_FILTER: AccountFilter = {
  kind: null,
  status: null,
  warning: null,
  importId: null,
  platformStationId: null,
  projectCompanyId: null,
  stationSelection: null,
  sameNumberAs: null,
};

const showPayees = show('GET /own-stations/{id}/payees', {
  id: 'showPayees',
  summary: 'Show the owners of one of our stations, each with the versions of the payee',
  duties: ['platform'],
  ids: { id: noSuchStation },
  answer: namedSchema(
    'StationPayees',
    z.strictObject({
      owners: z
        .array(
          z.strictObject({
            ownerId: id,
            householdName: text.nullable(),
            fromMonth: month.nullable().meta({ description: 'Null for the first owner.' }),
            toMonth: month.nullable().meta({ description: 'Null for the last owner.' }),
            inForceId: id
              .nullable()
              .meta({ description: 'The payee version to which the owner’s unpaid months are paid.' }),
            versions: z.array(bankAccount).meta({ description: 'Newest first.' }),
          }),
        )
        .meta({ description: 'Newest first.' }),
      ofNobody: z
        .array(bankAccount)
        .meta({ description: 'The payee versions of owners whose change of owner was undone.' }),
    }),
  ),
  async read({ store }, { path }) {
    const platformStationId = path.id;
    const last = await findLastHousehold(store, platformStationId);
    if (last === null) throw noSuchStation(path.id);
    const changes = (await listOwnerChanges(store, [platformStationId])).get(platformStationId) ?? [];
    const page = { beforeId: null, limit: VERSIONS_MAX };
    const { items } = await listAccounts(store, { ...NO_FILTER, platformStationId }, page);
    const owners = [{ id: FIRST_OWNER, fromMonth: null }, ...changes].map(
      ({ id: ownerId, fromMonth }, at) => {
        const next = changes[at];
        const versions = items.filter((version) => version.ownerId === ownerId).map(accountView);
        const newest = versions.find(({ status }) => status !== 'REJECTED');
        return {
          ownerId,
          householdName: next === undefined ? last.householdName : next.formerName,
          fromMonth,
          toMonth: next === undefined ? null : addMonths(next.fromMonth, -1),
          inForceId: newest === undefined || newest.isOwnerUnclear ? null : newest.id,
          versions,
        };
      },
    );
    const ofNobody = items.filter((version) => owners.every(({ ownerId }) => ownerId !== version.ownerId));
    return { owners: owners.reverse(), ofNobody: ofNobody.map(accountView) };
  },
});

/** The action checks the values, with the same texts as for a file. */
const written = z.string().max(1000);
export const accountFields = {
  holder: written.meta({
    description: 'The account holder’s name, exactly as the bank writes it.',
    examples: ['杨桂英'],
  }),
  accountNo: written.meta({ description: '8 to 32 digits, as a string. Spaces and hyphens are ignored.' }),
  bankName: written,
  bankCode: written.nullable().default(null).meta({ description: 'The 12 digits of the branch (联行号).' }),
  province: written
    .nullish()
    .meta({ description: 'The province of the bank branch. `city` also refers to the branch.' }),
  city: written.nullish(),
};
const accountBody = reasonBody.extend(accountFields);

const enterPayee = command('POST /own-stations/{id}/payees', {
  id: 'enterPayee',
  summary: 'Enter a payee, which another person must approve; returns 200 if it equals the version in force',
  role: 'clerk',
  duties: ['platform'],
  status: 201,
  ids: { id: noSuchStation },
  body: accountBody.extend({
    fromMonth: billMonth.nullable().default(null).meta({
      description:
        'The payee receives the rent for all unpaid months of this month’s owner. Default: the current month, but only if the station has had one owner.',
    }),
  }),
  answer: bankAccount,
  async run({ store }, { reason, ...details }, call) {
    const subjectId = call.path.id;
    if ((await findLastHousehold(store, subjectId)) === null) throw noSuchStation(subjectId);
    return answerEntered(
      store,
      await enterAccount(store, 'PAYEE', { ...details, subjectId }, authorOf(call, reason)),
      call,
    );
  },
});

const enterPayingAccount = command('POST /project-companies/{id}/paying-accounts', {
  id: 'enterPayingAccount',
  summary:
    'Enter a paying account, which another person must approve; returns 200 if it equals the version in force',
  role: 'clerk',
  publicIn: 'other',
  status: 201,
  ids: { id: noSuchCompany },
  body: accountBody.omit({ province: true, city: true }).extend({ customerNo: written.nullish() }),
  answer: bankAccount,
  async run({ store }, { reason, ...details }, call) {
    const subjectId = call.path.id;
    if ((await loadProjectCompanies(store, [subjectId])).length === 0) throw noSuchCompany(subjectId);
    const entry = { ...details, subjectId, fromMonth: null };
    return answerEntered(store, await enterAccount(store, 'PAYING', entry, authorOf(call, reason)), call);
  },
});

function answerEntered(db: Db, entered: Entered, { response }: Pick<Call, 'response'>) {
  if (entered.outcome === 'UNCHANGED') response.status(200);
  return getAccount(db, entered.id);
}

const ON_VERSION = { role: 'clerk', ids: { id: noSuchAccount }, answer: bankAccount } as const;

const namedWarnings = z.array(accountWarning).max(ACCOUNT_WARNINGS.length).default([]);

export const acceptedWarnings = confirms(
  ['WARNINGS_NOT_ACCEPTED'],
  namedWarnings,
  'The account’s warnings that you have checked.',
);

/** For a request that approves many versions. */
export const includedWarnings = namedWarnings.meta({
  description: 'The warnings that you have checked. A version with any other warning keeps waiting.',
});

const approve = command('POST /bank-accounts/{id}/approve', {
  ...ON_VERSION,
  id: 'approveBankAccount',
  summary: 'Approve a bank account version that another person has entered; not with the admin token',
  duties: ['approval'],
  body: reasonBody.extend({ acceptedWarnings }),
  async run({ store }, { reason, acceptedWarnings }, call) {
    await approveAccount(store, call.path.id, { ...authorOf(call, reason), acceptedWarnings });
    return getAccount(store, call.path.id);
  },
});

const approveMany = command('POST /bank-account-approvals', {
  id: 'approveBankAccounts',
  summary:
    'Approve several bank account versions, each checked separately; versions that cannot be approved stay unchanged',
  role: 'clerk',
  duties: ['approval'],
  body: reasonBody.extend({
    versions: z
      .array(z.strictObject({ id: givenId, acceptedWarnings: includedWarnings }))
      .min(1)
      .max(APPROVED_TOGETHER_MAX),
  }),
  answer: namedSchema('AccountApprovals', z.strictObject({ approved: count })),
  run: async ({ store }, { reason, versions }, call) => ({
    approved: await approveAccounts(store, versions, authorOf(call, reason)),
  }),
});

/** An operator enters payees with a file of stations, and can withdraw them. */
export const TO_REJECT = { role: 'clerk', orRoles: ['operator'], needsReason: true } as const;

/** The others, such as the platform, can only withdraw their own entries. */
export function rejectsForOthers({ operator }: Pick<Call, 'operator'>): boolean {
  return operator.roles.includes('clerk') || operator.duty === 'approval';
}

const reject = command('POST /bank-accounts/{id}/reject', {
  ...ON_VERSION,
  ...TO_REJECT,
  id: 'rejectBankAccount',
  summary: 'Reject a bank account version that is awaiting approval, or withdraw your own',
  duties: ['platform', 'approval'],
  body: reasonBody,
  async run({ store }, { reason }, call) {
    const isClerk = rejectsForOthers(call);
    await rejectAccount(store, call.path.id, { ...authorOf(call, reason), isClerk });
    return getAccount(store, call.path.id);
  },
});

const hold = command('POST /bank-accounts/{id}/hold', {
  ...ON_VERSION,
  id: 'holdBankAccount',
  summary:
    'Put an approved bank account version on hold, and all others with its number, so that no payment uses them',
  needsReason: true,
  body: reasonBody,
  async run({ store }, { reason }, call) {
    await holdAccount(store, call.path.id, authorOf(call, reason));
    return getAccount(store, call.path.id);
  },
});

const free = command('POST /bank-accounts/{id}/free', {
  ...ON_VERSION,
  id: 'freeBankAccount',
  summary: 'Lift a hold that another person put on a bank account version; not with the admin token',
  duties: ['approval'],
  needsReason: true,
  body: reasonBody.extend({
    everywhere: z
      .boolean()
      .optional()
      .meta({ description: 'Also lifts the holds that the same person put on this card at other stations.' }),
  }),
  async run({ store }, { reason, everywhere }, call) {
    await freeAccount(store, call.path.id, authorOf(call, reason), everywhere);
    return getAccount(store, call.path.id);
  },
});

const reveal = command('POST /bank-accounts/{id}/reveal', {
  ...ON_VERSION,
  id: 'revealAccountNumber',
  summary: 'Show the full account number of a bank account version; the audit log records it',
  duties: ['approval'],
  body: reasonBody,
  answer: namedSchema('AccountNumber', z.strictObject({ accountNo: text })),
  async run({ store }, { reason }, call) {
    call.response.set('cache-control', 'no-store');
    return { accountNo: await revealNumber(store, call.path.id, authorOf(call, reason)) };
  },
});

export const BANK_ACCOUNT_ROUTES = [
  listAll,
  showPayees,
  enterPayee,
  enterPayingAccount,
  approve,
  approveMany,
  reject,
  hold,
  free,
  reveal,
] as const;
