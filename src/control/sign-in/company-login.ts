/**
 * GET /admin/login/company sends the browser to the company's provider, which sends it back to `…/callback`. An identity
 * that is bound to an active user gets a session. Any other gets a page that says why not, and no session (SSO-2).
 *
 * Between the two requests, the attempt is in a signed cookie. So they may reach different processes.
 */
import { type CookieOptions, type Request, type Response, Router } from 'express';
import {
  cookieFor,
  readCookie,
  readSessionCookie,
  sealSession,
  setSessionCookie,
} from '../../api/access/session.ts';
import { type CompanyLogin, type Identity, labelOfIdentity } from '../../domain/users/company-login.ts';
import { findUserOfIdentity, type IdentityRow, saveIdentity } from '../../store/users/identities.ts';
import { type SignInDependencies, signUserIn } from './login.ts';
import { COMPANY_LOGIN_PATH, companyLoginAddress, loginAddress, nextPage } from './next-page.ts';
import { escapeHtml, link, sendPage } from './page.ts';
import { type Checks, nameRefusal, Provider } from './provider.ts';
import { signInTexts } from './sign-in-texts.ts';

const ATTEMPT_COOKIE = 'rooftally_login';
const ATTEMPT_MS = 15 * 60_000;
const ATTEMPT_LENGTH_MAX = 2_048;

interface Attempt {
  /** The page to open after the sign-in. */
  readonly next: string;
  /** Null once the provider's answer is used. Reloading the page then begins a new attempt. */
  readonly checks: Checks | null;
}

const FAULT_STATUS = { unavailable: 503, expired: 400, failed: 401 } as const;

export function companyLoginRouter({
  db,
  keys,
  companyLogin,
  log,
  home,
}: SignInDependencies & { readonly companyLogin: CompanyLogin }): Router {
  const provider = new Provider(companyLogin);
  const { attemptKey, sessionKey } = keys.company!;
  const router = Router({ caseSensitive: true });
  router.use((_request, response, next) => {
    // The callback's address contains the provider's code.
    response.set({ 'Referrer-Policy': 'no-referrer', 'Cache-Control': 'no-store' });
    next();
  });

  router.get('/', async (request, response) => {
    const next = nextPage(request.query.next, home);
    try {
      const { url, checks } = await provider.beginSignIn(request.query.other !== undefined);
      keepAttempt(response, attemptKey, { next, checks });
      response.redirect(303, url);
    } catch (error) {
      log?.warn({ err: error }, 'company login: the provider is not available');
      sendFault(response, 'unavailable', next);
    }
  });

  router.get('/callback', async (request, response) => {
    const attempt = readAttempt(request, attemptKey);
    if (attempt === null) return sendFault(response, 'expired', home);
    const { next, checks } = attempt;
    if (checks === null) return response.redirect(303, companyLoginAddress(next));
    if (request.query.state !== checks.expectedState) return sendFault(response, 'expired', next);
    keepAttempt(response, attemptKey, { next, checks: null });
    let identity: Identity;
    try {
      identity = await provider.finishSignIn(request.originalUrl, checks);
    } catch (error) {
      // The cause is in the message, because the log only counts warnings that repeat one.
      log?.warn({ err: error }, `company login: the sign-in failed (${nameRefusal(error)})`);
      return sendFault(response, 'failed', next);
    }
    const saved = await saveIdentity(db, identity);
    const user = await findUserOfIdentity(db, saved.id);
    if (user === null) return sendNoAccess(response, saved, next);
    const { issuer, subject } = identity;
    const session = await signUserIn(db, { ...keys, userSessionKey: sessionKey }, user, { issuer, subject });
    setSessionCookie(request, response, session);
    sendSignedIn(response, next);
  });
  return router;
}

function keepAttempt(response: Response, key: Buffer, attempt: Attempt): void {
  // A `strict` cookie would not be sent on the return from the provider's site.
  const options: CookieOptions = {
    ...cookieFor(response.req).options,
    sameSite: 'lax',
    path: COMPANY_LOGIN_PATH,
  };
  const sealed = sealSession(key, JSON.stringify(attempt), Date.now() + ATTEMPT_MS);
  response.cookie(ATTEMPT_COOKIE, sealed, { ...options, maxAge: ATTEMPT_MS });
}

function readAttempt(request: Request, key: Buffer): Attempt | null {
  const cookie = readSessionCookie(
    key,
    readCookie(request, ATTEMPT_COOKIE) ?? '',
    Date.now(),
    ATTEMPT_LENGTH_MAX,
  );
  return cookie === null ? null : JSON.parse(cookie.payload);
}

/** A redirect would count as coming from the provider's site, so the browser would not send the session's cookie. */
function sendSignedIn(response: Response, next: string): void {
  const { language, texts } = signInTexts(response);
  const { signedIn: title, goOn } = texts.company;
  response.set('Refresh', `0; url=${next}`);
  sendPage(response, 200, { language, title, body: `<h1>${title}</h1>\n${link(next, goOn, 'button')}` });
}

function sendNoAccess(response: Response, identity: IdentityRow, next: string): void {
  const { language, texts } = signInTexts(response);
  const { noAccess, number, checkAgain, otherPerson, back } = texts.company;
  const { title, about } = noAccess[identity.state];
  const body = `<h1>${title}</h1>
<p>${about}</p>
<p class="identity">${escapeHtml(labelOfIdentity(identity))}<br><strong>${number} ${identity.id}</strong></p>
${link(companyLoginAddress(next), checkAgain, 'button')}
<footer>${link(`${companyLoginAddress(next)}&other`, otherPerson)} · ${link(loginAddress(next), back)}</footer>`;
  sendPage(response, 403, { language, title, body });
}

function sendFault(response: Response, fault: keyof typeof FAULT_STATUS, next: string): void {
  const { language, texts } = signInTexts(response);
  const { title, about } = texts.company.faults[fault];
  const body = `<h1>${title}</h1>\n<p>${about}</p>\n${link(loginAddress(next), texts.company.back, 'button')}`;
  sendPage(response, FAULT_STATUS[fault], { language, title, body });
}
