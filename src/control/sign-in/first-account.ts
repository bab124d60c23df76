/**
 * GET and POST /admin/first-account: the page behind the link that a process prints while there is neither a user nor
 * business data. It creates the first user, with all roles, and signs this user in (USR-11).
 *
 * The link's code is in the query, which neither the request log nor a trace contains.
 */

import express, { type Request, type Response, Router } from 'express';
import { z } from 'zod';
import { createFirstUser, findFirstUserObstacle } from '../../actions/users/user-accounts.ts';
import type { ConsoleSecret } from '../../api/access/console-secret.ts';
import { provenanceOf } from '../../api/access/same-origin.ts';
import { setSessionCookie } from '../../api/access/session.ts';
import { PASSWORD_LENGTH_MAX, PASSWORD_LENGTH_MIN } from '../../domain/text-lengths.ts';
import { mayUsePassword } from '../../domain/users/company-login.ts';
import { USER_NAME_LENGTH_MAX } from '../../domain/users/user-name.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { findActiveUser } from '../../store/users/users.ts';
import { type SignInDependencies, signInByPassword } from './login.ts';
import { LOGIN_PATH } from './next-page.ts';
import { escapeHtml, sendPage } from './page.ts';
import { signInTexts } from './sign-in-texts.ts';

const FIRST_ACCOUNT_PATH = '/admin/first-account';
/** Enough for two passwords of the greatest length in Chinese characters. */
const FORM_BYTES_MAX = 8 * 1024;
/** The codes with which `createFirstUser` refuses what was typed. */
const TYPING_FAULTS = ['BAD_USER_NAME', 'BAD_PASSWORD'];

export interface FirstAccountDependencies extends SignInDependencies {
  readonly secret: ConsoleSecret;
}

const field = z.string().catch('');
const formSchema = z.object({ code: field, name: field, password: field, passwordAgain: field });
type Form = z.infer<typeof formSchema>;

/** The link without the server's address; null if the link no longer works. */
export async function findFirstAccountPath(db: Db, secret: ConsoleSecret): Promise<string | null> {
  return (await findFirstUserObstacle(db)) === null
    ? `${FIRST_ACCOUNT_PATH}?code=${secret.firstAccountCode}`
    : null;
}

export function firstAccountRouter(dependencies: FirstAccountDependencies): Router {
  const router = Router({ caseSensitive: true });
  router.use((_request, response, next) => {
    // Keeps the code out of `Referer`. With `no-referrer`, browsers would send the form with `Origin: null`.
    response.set('Referrer-Policy', 'strict-origin');
    next();
  });
  router.get('/', async (request, response) => {
    const code = field.parse(request.query.code);
    const refusal = await checkLink(dependencies, code);
    if (refusal === null)
      sendForm(response, 200, { code, name: dependencies.companyLogin?.emergencyAdmin ?? '' });
    else sendRefusal(response, refusal);
  });
  router.post(
    '/',
    express.urlencoded({ extended: false, inflate: false, limit: FORM_BYTES_MAX }),
    async (request, response) => {
      const form = formSchema.parse(request.body ?? {});
      const refusal = await checkLink(dependencies, form.code);
      if (refusal === null) await createAccount(dependencies, request, response, form);
      else sendRefusal(response, refusal);
    },
  );
  return router;
}

type Refusal = 'used' | 'hasData' | 'wrongLink';

async function checkLink({ db, secret }: FirstAccountDependencies, code: string): Promise<Refusal | null> {
  return (await findFirstUserObstacle(db)) ?? (secret.isFirstAccountCode(code) ? null : 'wrongLink');
}

async function createAccount(
  dependencies: FirstAccountDependencies,
  request: Request,
  response: Response,
  form: Form,
): Promise<void> {
  const { db, home, companyLogin } = dependencies;
  const { language, texts } = signInTexts(response);
  if (provenanceOf(request) === 'foreign') return sendForm(response, 403, form, texts.faults.foreign);
  if (form.password !== form.passwordAgain)
    return sendForm(response, 422, form, texts.firstAccount.passwordsDiffer);
  if (!mayUsePassword(companyLogin, form.name))
    return sendForm(response, 422, form, texts.firstAccount.mustBeNamed(companyLogin!.emergencyAdmin!));
  let userId: string | null;
  try {
    userId = await createFirstUser(db, form);
  } catch (error) {
    if (!(error instanceof RefusedError && TYPING_FAULTS.includes(error.code))) throw error;
    return sendForm(response, 422, form, error.detail[language]);
  }
  const user = userId === null ? null : await findActiveUser(db, userId);
  if (user === null) return sendRefusal(response, (await findFirstUserObstacle(db)) ?? 'used');
  setSessionCookie(request, response, await signInByPassword(dependencies, request, user));
  response.redirect(303, home);
}

function sendForm(
  response: Response,
  status: number,
  { code, name }: Pick<Form, 'code' | 'name'>,
  fault?: string,
): void {
  const { language, texts } = signInTexts(response);
  const { title, about, nameHint, passwordHint, passwordAgain, create, footer } = texts.firstAccount;
  const passwordAttributes = `type="password" autocomplete="new-password" minlength="${PASSWORD_LENGTH_MIN}" maxlength="${PASSWORD_LENGTH_MAX}" required`;
  const body = `<h1>${title}</h1>
<p>${about}</p>
<form method="post" action="${FIRST_ACCOUNT_PATH}">
<input type="hidden" name="code" value="${escapeHtml(code)}">
<label for="name">${texts.userName} <small>(${nameHint})</small></label>
<input id="name" name="name" value="${escapeHtml(name)}" autocomplete="username" maxlength="${USER_NAME_LENGTH_MAX}" required autofocus>
<label for="password">${texts.password} <small>(${passwordHint(PASSWORD_LENGTH_MIN)})</small></label>
<input id="password" name="password" ${passwordAttributes}>
<label for="passwordAgain">${passwordAgain}</label>
<input id="passwordAgain" name="passwordAgain" ${passwordAttributes}>
${fault === undefined ? '' : `<div class="bad" role="alert">${escapeHtml(fault)}</div>`}
<button>${create}</button>
</form>
<footer>${footer}</footer>`;
  sendPage(response, status, { language, title, body });
}

function sendRefusal(response: Response, refusal: Refusal): void {
  const { language, texts } = signInTexts(response);
  const { title, about } = texts.firstAccount[refusal];
  const signIn = `<form method="get" action="${LOGIN_PATH}"><button>${texts.signIn}</button></form>`;
  const body = `<h1>${title}</h1>\n<p>${about}</p>\n${refusal === 'used' ? signIn : ''}`;
  sendPage(response, refusal === 'wrongLink' ? 403 : 410, { language, title, body });
}
