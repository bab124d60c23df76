/** English texts for users, roles, and a user’s own account. */
import {
  IDENTITY_STATE_WORDS,
  PROGRAM_TOKEN_STATE_WORDS,
  SIGN_IN_METHOD_WORDS,
  USER_ROLE_WORDS,
} from '../../../src/domain/users/user-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type * as zh from './texts-zh.ts';

export const people: typeof zh.people = {
  title: 'Users',
  about: 'Who can sign in, and what they may do. No role includes another; a person can have several.',
  empty: 'There are no users yet.',
  name: 'User name',
  roles: 'Roles',
  roleNames: wordsIn('en', USER_ROLE_WORDS),
  roleHints: {
    viewer: 'sees all pages',
    clerk: 'imports and verifies bills, submits and audits payments',
    cashier: 'downloads bank files and uploads the bank’s results, which a clerk confirms',
    operator: 'keeps the stations, retries tasks, pauses and resumes work',
    admin: 'manages partners, keys and users',
  },
  needsRole: (actions, role, { en }) => `${actions}: you need the role “${role}”. ${en}`,
  actionList: (labels) => labels.map((label) => `“${label.replace(/…$/, '')}”`).join(', '),
  lastSignIn: 'Last sign-in',
  never: 'Never',
  created: 'Created',
  state: 'State',
  active: 'Can sign in',
  disabledSince: (time) => `Disabled since ${time}`,
  actions: 'Actions',
  password: 'Password',
  passwordHint: 'at least 10 characters',
  add: 'Add user',
  addAbout:
    'The user can sign in at once with this name and password. Ask the person to change the password afterwards.',
  changeRoles: 'Change roles',
  changeRolesTitle: (name) => `Change the roles of ${name}`,
  changeRolesAbout:
    'This is effective at once, also where the user is signed in. Without the role “Admin”, the user’s program tokens stop working.',
  resetPassword: 'Reset password',
  resetPasswordTitle: (name) => `Reset the password of ${name}`,
  resetPasswordAbout: 'The user is signed out in all browsers and needs the new password to sign in.',
  disable: 'Disable',
  disableTitle: (name) => `Disable ${name}`,
  disableAbout:
    'The user is signed out at once and cannot sign in again. The user’s program tokens stop working. The audit and all notes are kept.',
  enable: 'Enable',
  enableTitle: (name) => `Enable ${name}`,
  enableAbout: 'The user can sign in as before, with the same roles.',
  confirmAuditor: (auditor) => `Check that ${auditor} audited this order in person.`,
  auditorAccount: {
    CREATED: (submitter, time) => `The submitter ${submitter} created the auditor’s user on ${time}.`,
    PASSWORD_RESET: (submitter, time) =>
      `The submitter ${submitter} reset the auditor’s password on ${time}.`,
    BOUND: (submitter, time) =>
      `The submitter ${submitter} bound an identity to the auditor’s user on ${time}.`,
  },
  methods: 'Signs in with',
  methodNames: wordsIn('en', SIGN_IN_METHOD_WORDS),
  needsIdentity: 'Has no way to sign in',
  identities: {
    title: 'Company login',
    about: 'People appear here after their first company login. They see nothing until an admin admits them.',
    states: wordsIn('en', IDENTITY_STATE_WORDS),
    empty: {
      WAITING: 'Nobody is waiting.',
      BOUND: 'No identity is bound yet.',
      REJECTED: 'Nobody was rejected.',
    },
    number: 'Number',
    name: 'Name',
    email: 'Email',
    subject: 'Subject',
    formerIssuer: 'From a former provider',
    firstTime: 'First sign-in',
    checkNumber: (id) =>
      `Ask the person for the number on their screen. It must be ${id}. A name or an email address is no proof.`,
    admit: 'Admit',
    admitTitle: (name) => `Admit ${name} as a new user`,
    admitAbout:
      'If this person already has a user, choose “Bind to a user” instead. With two users, a person could audit their own orders.',
    bind: 'Bind to a user',
    bindTitle: (name) => `Bind ${name} to an existing user`,
    bindAbout: 'This person can then sign in as that user, with all its roles.',
    noUser: 'No such user without an identity',
    reject: 'Reject',
    rejectTitle: (name) => `Reject ${name}`,
    rejectAbout: 'The person is told at the next sign-in. You can still admit the person later.',
    unbind: 'Unbind',
    unbindTitle: (name) => `Unbind the identity of ${name}`,
    unbindAbout:
      'The user is signed out at once, and the identity waits again. If the person has left, disable the user instead.',
    passwordsOff: (name, time) =>
      `Passwords are turned off, except for the emergency admin ${name}. Last emergency sign-in: ${time}.`,
    notReady: (name) =>
      `The emergency admin ${name} is not an active admin with a password. If the company login fails, no admin can sign in. Correct this user, or ROOFTALLY_EMERGENCY_ADMIN.`,
  },
  tokens: {
    title: 'Program tokens',
    about:
      'A program, such as the billing system, uses the API with a token that has only the roles it needs.',
    empty: 'There are no program tokens yet.',
    name: 'Program',
    createdBy: 'Created by',
    states: wordsIn('en', PROGRAM_TOKEN_STATE_WORDS),
    create: 'Create token',
    createAbout:
      'Where a second person is required, the token counts as you: you cannot audit an order that it submits. It works as long as you are an active admin.',
    created: 'New program token',
    shownOnce: 'Copy the token now. It is not shown again.',
    token: 'Token',
    example: 'A request to try',
    close: 'I have saved it',
    revoke: 'Revoke',
    revokeTitle: (name) => `Revoke the token of ${name}`,
    revokeAbout: 'Requests with this token are refused at once. This cannot be undone.',
  },
  account: 'My account',
  byToken:
    'You are signed in with the admin token. Create a user with the role “Admin” first, then sign in as that user.',
  changePassword: 'Change password',
  changePasswordAbout: 'You are signed out in other browsers and stay signed in here.',
  currentPassword: 'Current password',
  newPassword: 'New password',
};
