/**
 * GET and POST /admin/login: signs a user in with name and password, and sets a session cookie. As long as there are no
 * users, the page says where the first-account link is, and the admin token signs in here. Creating the first user ends
 * that, so that everybody acts under their own name.
 */

import express, { type Request, type RequestHandler, type Response, Router } from 'express';
import type { Logger } from 'pino';
import { z } from 'zod';
import { reportEmergencySignIn } from '../../actions/messages/emergency-sign-in.ts';
import type { Webhook } from '../../actions/messages/formats.ts';
import { checkPassword } from '../../actions/users/check-password.ts';
import type { Authentication } from '../../api/access/authenticate.ts';
import { provenanceOf } from '../../api/access/same-origin.ts';
import { SESSION_MS, type SessionKeys, setSessionCookie } from '../../api/access/session.ts';
import {
  beginUserSession,
  findSignedIn,
  sealTokenSession,
  tokenOperator,
} from '../../api/access/signed-in.ts';
import { PASSWORD_LENGTH_MAX } from '../../domain/text-lengths.ts';
import {
  type CompanyLogin,
  type Identity,
  isEmergencyAdmin,
  mayUsePassword,
} from '../../domain/users/company-login.ts';
import { USER_NAME_LENGTH_MAX, userNameKey } from '../../domain/users/user-name.ts';
import { addressOf } from '../../http/wrong-tokens.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import type { Store } from '../../store/store.ts';
import { findUserByName, hasUsers, recordSignInTime, type UserRights } from '../../store/users/users.ts';
import { companyLoginAddress, LOGIN_PATH, nextPage } from './next-page.ts';
import { escapeHtml, link, sendPage } from './page.ts';
import { type SignInFault, type SignInTexts, signInTexts } from './sign-in-texts.ts';

const FORM_BYTES_MAX = 4 * 1024;
const SESSION_HOURS = SESSION_MS / 3_600_000;

export interface SignInDependencies {
  readonly db: Store;
  readonly keys: SessionKeys;
  readonly companyLogin: CompanyLogin | undefined;
  readonly webhooks: readonly Webhook[];
  readonly log: Logger | undefined;
  /** The page that opens after a sign-in, unless another page asked for the sign-in. */
  readonly home: string;
}

export type LoginDependencies = SignInDependencies & Authentication;

const formSchema = z.object({
  token: z.string().trim().max(512).default(''),
  password: z.string().max(PASSWORD_LENGTH_MAX).default(''),
  /** The user's name or, beside the admin token, an optional name for the audit. An invalid name counts as empty. */
  name: z
    .string()
    .trim()
    .max(USER_NAME_LENGTH_MAX)
    .regex(/^[\p{L}\p{N} .@_-]*$/u)
    .catch('')
    .default(''),
  /** The page to open after the sign-in. */
  next: z.string().optional(),
});
type Form = z.infer<typeof formSchema>;

export function loginRouter(dependencies: LoginDependencies): Router {
  const { db, keys, home, companyLogin } = dependencies;
  const router = Router({ caseSensitive: true });
  router.get('/', async (request, response) => {
    const next = nextPage(request.query.next, home);
    if ((await findSignedIn(db, keys, request)) !== null) response.redirect(303, next);
    else
      sendLoginPage(response, { status: 200, next, companyLogin, asksFor: await chooseForm(dependencies) });
  });
  router.post(
    '/',
    express.urlencoded({ extended: false, inflate: false, limit: FORM_BYTES_MAX }),
    signIn(dependencies),
  );
  return router;
}

/** The ways to sign in. Without users and without an admin token, only the first-account link does. */
type AsksFor = 'password' | 'token' | 'nothing';

async function chooseForm({ db, token }: LoginDependencies): Promise<AsksFor> {
  if (await hasUsers(db)) return 'password';
  return token === null ? 'nothing' : 'token';
}

function signIn(dependencies: LoginDependencies): RequestHandler {
  return async (request, response) => {
    const form = formSchema.safeParse(request.body ?? {});
    const asksFor = await chooseForm(dependencies);
    const page = {
      next: nextPage(form.data?.next, dependencies.home),
      asksFor,
      companyLogin: dependencies.companyLogin,
    };
    // Refuse a form that a page of another site has sent (CSRF).
    if (provenanceOf(request) === 'foreign') {
      sendLoginPage(response, { ...page, status: 403, fault: 'foreign' });
      return;
    }
    const outcome = form.success ? await openSession(dependencies, request, form.data, asksFor) : REFUSED;
    if (outcome.kind === 'refused') {
      refuse(response, page, outcome.retryAfterS);
      return;
    }
    setSessionCookie(request, response, outcome.cookie);
    response.redirect(303, page.next);
  };
}

type Outcome =
  | { readonly kind: 'signed in'; readonly cookie: string }
  /** `retryAfterS` is null if the next attempt need not wait. */
  | { readonly kind: 'refused'; readonly retryAfterS: number | null };

const REFUSED: Outcome = { kind: 'refused', retryAfterS: null };

async function openSession(
  dependencies: LoginDependencies,
  request: Request,
  form: Form,
  asksFor: AsksFor,
): Promise<Outcome> {
  const { db, token, wrongTokens } = dependencies;
  if (asksFor === 'password') return openUserSession(dependencies, request, form);
  if (token === null) return REFUSED;
  // `count` returns the seconds to wait, once this address has sent too many wrong tokens.
  if (!token.matches(form.token)) return { kind: 'refused', retryAfterS: wrongTokens.count(request) };
  await recordSignIn(db, tokenOperator(form.name).name);
  return { kind: 'signed in', cookie: sealTokenSession(token, form.name) };
}

/** A user who is disabled, or whose password is turned off, is refused like an unknown one. */
async function openUserSession(
  dependencies: SignInDependencies,
  request: Request,
  { name, password }: Form,
): Promise<Outcome> {
  const { db, companyLogin } = dependencies;
  const found = await findUserByName(db, userNameKey(name));
  const user = found?.disabledTime === null && mayUsePassword(companyLogin, found.name) ? found : null;
  const passwordHash = user?.passwordHash ?? null;
  // Also called for an unknown user, so that the answer does not reveal which names exist.
  const check = await checkPassword(db, addressOf(request), { name, password, passwordHash });
  if (check.kind === 'too many') return { kind: 'refused', retryAfterS: check.retryAfterS };
  if (check.kind === 'wrong' || user === null) return REFUSED;
  return { kind: 'signed in', cookie: await signInByPassword(dependencies, request, user) };
}

/** The emergency admin gets no session unless the report is stored. @returns the content of the cookie */
export async function signInByPassword(
  { db, keys, companyLogin, webhooks, log }: SignInDependencies,
  request: Request,
  user: UserRights,
): Promise<string> {
  if (isEmergencyAdmin(companyLogin, user.name)) {
    const signIn = { user: user.name, clientAddress: addressOf(request) };
    await reportEmergencySignIn(db, webhooks, signIn);
    log?.warn(signIn, 'the emergency admin has signed in');
  }
  return signUserIn(db, keys, user);
}

type UsedIdentity = Pick<Identity, 'issuer' | 'subject'>;

/** Begins a session and records it in the audit. @returns the content of the cookie */
export async function signUserIn(
  db: Db,
  keys: SessionKeys,
  user: UserRights,
  identity?: UsedIdentity,
): Promise<string> {
  await recordSignInTime(db, user.id);
  await recordSignIn(db, user.name, identity);
  return beginUserSession(db, keys, user);
}

async function recordSignIn(db: Db, actor: string, identity?: UsedIdentity): Promise<void> {
  const after = { hours: SESSION_HOURS, ...identity };
  await recordOperation(db, { ...SIGN_IN, actor, after });
}

const SIGN_IN = { action: 'SIGN_IN' as const, target: 'console', before: null, reason: null };

interface LoginPage {
  readonly status: number;
  readonly next: string;
  readonly asksFor: AsksFor;
  readonly companyLogin: CompanyLogin | undefined;
  readonly fault?: SignInFault;
}

function refuse(
  response: Response,
  page: Pick<LoginPage, 'next' | 'asksFor' | 'companyLogin'>,
  retryAfterS: number | null,
): void {
  if (retryAfterS === null) {
    sendLoginPage(response, {
      ...page,
      status: 401,
      fault: page.asksFor === 'token' ? 'wrongToken' : 'wrongPassword',
    });
  } else {
    response.set('Retry-After', String(retryAfterS));
    sendLoginPage(response, {
      ...page,
      status: 429,
      fault: page.asksFor === 'token' ? 'tooManyTokens' : 'tooManyPasswords',
    });
  }
}

function sendLoginPage(response: Response, page: LoginPage): void {
  const { status, next, asksFor, fault, companyLogin } = page;
  const { language, texts } = signInTexts(response);
  if (asksFor === 'nothing') {
    const body = `<h1>${texts.noUsers}</h1>\n<p>${texts.whereIsTheLink}</p>`;
    sendPage(response, status, { language, title: texts.noUsers, body });
    return;
  }
  const asksForToken = asksFor === 'token';
  const faultAttributes = fault === undefined ? '' : ' aria-invalid="true" aria-describedby="fault"';
  const form = `<form method="post" action="${LOGIN_PATH}">
<input type="hidden" name="next" value="${escapeHtml(next)}">
${asksForToken ? tokenFields(texts, faultAttributes) : passwordFields(texts, faultAttributes)}
${fault === undefined ? '' : `<div class="bad" id="fault" role="alert">${texts.faults[fault]}</div>`}
<button>${texts.signIn}</button>
</form>`;
  const heading = `<h1>${texts.signIn}</h1>\n<p>${texts.about}</p>`;
  const body =
    companyLogin !== undefined && !asksForToken
      ? `${heading}\n${companyChoice(texts, companyLogin, page, form)}`
      : `${heading}
${form}
<footer>${asksForToken ? `${texts.tokenFooter(SESSION_HOURS)}<br><br>${texts.whereIsTheLink}` : texts.footer(SESSION_HOURS)}</footer>`;
  sendPage(response, status, { language, title: texts.signIn, body });
}

/**
 * Links, because the pages' policy lets no form lead to another site. They name the public address: the provider returns
 * there, and the cookie of the attempt must belong to that host.
 */
function companyChoice(
  { company: texts }: SignInTexts,
  { publicUrl, emergencyAdmin }: CompanyLogin,
  { next, fault }: LoginPage,
  passwordForm: string,
): string {
  const address = publicUrl + companyLoginAddress(next);
  return `${link(address, texts.signIn, 'button')}
<p>${link(`${address}&other`, texts.otherPerson)}</p>
<details${fault === undefined ? '' : ' open'}>
${emergencyAdmin === null ? `<summary>${texts.withPassword}</summary>` : `<summary>${texts.emergency}</summary><p>${texts.emergencyAbout}</p>`}
${passwordForm}
</details>
<footer>${texts.footer(SESSION_HOURS)}</footer>`;
}

function passwordFields(texts: SignInTexts, faultAttributes: string): string {
  return `<label for="name">${texts.userName}</label>
<input id="name" name="name" autocomplete="username" maxlength="${USER_NAME_LENGTH_MAX}" required autofocus${faultAttributes}>
<label for="password">${texts.password}</label>
<input id="password" name="password" type="password" autocomplete="current-password" maxlength="${PASSWORD_LENGTH_MAX}" required${faultAttributes}>`;
}

function tokenFields(texts: SignInTexts, faultAttributes: string): string {
  return `<label for="token">${texts.token}</label>
<input id="token" name="token" type="password" autocomplete="current-password" required autofocus${faultAttributes}>
<label for="name">${texts.name} <small>(${texts.nameHint})</small></label>
<input id="name" name="name" autocomplete="nickname" maxlength="${USER_NAME_LENGTH_MAX}">`;
}
