/**
 * A real OpenID Connect provider on loopback, at which anybody signs in by typing a subject and a name. As a program, it
 * prints the settings for a Rooftally at the given address:
 *
 *     node test/support/servers/login-provider.ts http://127.0.0.1:8080
 */
import { generateKeyPairSync, type KeyObject, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import Provider from 'oidc-provider';

/** The library's own pages load a font from the internet. */
const FORM = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><title>Test provider</title>
<form><label>Subject <input name="subject"></label> <label>Name <input name="name"></label>
<button>Sign in</button> <button name="cancel">Cancel</button></form>`;

export interface ProviderQuirks {
  /** Requests whose path begins with this get no answer. */
  readonly downAt?: string;
  /** These replace claims of the ID token, which is signed again. */
  readonly claims?: object;
  readonly signingKey?: KeyObject;
  /** These replace fields of the discovery document. */
  readonly metadata?: object;
  readonly refusesBasic?: boolean;
}

export const makeSigningKey = () => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey;

export async function startLoginProvider(publicUrl: string, port = 0) {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  // For a browser, `localhost` and 127.0.0.1 are different sites, as a provider and Rooftally usually are.
  const issuer = `http://localhost:${(server.address() as AddressInfo).port}`;
  const key = makeSigningKey();
  const names = new Map<string, string>();
  const client = { client_id: 'rooftally', client_secret: randomUUID() };
  const provider = new Provider(issuer, {
    clients: [{ ...client, redirect_uris: [`${publicUrl}/admin/login/company/callback`] }],
    jwks: { keys: [key.export({ format: 'jwk' })] },
    cookies: { keys: [randomUUID()] },
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } },
    claims: { profile: ['name'], email: ['email'] },
    ttl: {
      AccessToken: 3600,
      AuthorizationCode: 600,
      Grant: 3600,
      IdToken: 3600,
      Interaction: 3600,
      Session: 3600,
    },
    // Everybody has the same email address, so that matching by it would be noticed.
    findAccount: (_context, sub) => ({
      accountId: sub,
      claims: () => ({ sub, name: names.get(sub), email: 'finance@example.com' }),
    }),
    renderError: (context, error) => {
      context.body = error;
    },
  });
  const started = {
    quirks: {} as ProviderQuirks,
    settings: {
      ROOFTALLY_PUBLIC_URL: publicUrl,
      ROOFTALLY_OIDC_ISSUER: issuer,
      ROOFTALLY_OIDC_CLIENT_ID: client.client_id,
      ROOFTALLY_OIDC_CLIENT_SECRET: client.client_secret,
    },
    close: () => server.close().closeAllConnections(),
  };
  provider.use(async (context, next) => {
    if (!context.path.startsWith('/interaction/')) return next();
    const { subject: accountId, name = '', cancel } = context.query as Record<string, string>;
    context.body = FORM;
    if (accountId === undefined) return;
    names.set(accountId, name);
    const grant = new provider.Grant({ accountId, clientId: client.client_id });
    grant.addOIDCScope('openid profile email');
    const result =
      cancel === undefined
        ? { login: { accountId }, consent: { grantId: await grant.save() } }
        : { error: 'access_denied' };
    context.redirect(await provider.interactionResult(context.req, context.res, result));
  });
  provider.use(async (context, next) => {
    const { downAt, claims, signingKey = key, metadata, refusesBasic } = started.quirks;
    if (downAt !== undefined && context.path.startsWith(downAt)) return context.socket.destroy();
    if (refusesBasic && context.get('authorization').startsWith('Basic'))
      context.req.headers.authorization = 'Basic Og==';
    await next();
    const body = context.body as { id_token?: string };
    if (context.path.startsWith('/.well-known/')) Object.assign(body, metadata);
    if (body?.id_token !== undefined && claims !== undefined)
      body.id_token = signAgain(body.id_token, claims, signingKey);
  });
  server.on('request', provider.callback());
  return started;
}

function signAgain(token: string, claims: object, key: KeyObject): string {
  const [header, payload] = token.split('.');
  const changed = { ...JSON.parse(Buffer.from(payload!, 'base64url').toString()), ...claims };
  const content = `${header}.${Buffer.from(JSON.stringify(changed)).toString('base64url')}`;
  return `${content}.${sign('sha256', Buffer.from(content), key).toString('base64url')}`;
}

if (import.meta.main) {
  const { settings } = await startLoginProvider(
    process.argv[2] ?? 'http://127.0.0.1:8080',
    Number(process.argv[3] ?? 0),
  );
  for (const [name, value] of Object.entries(settings)) console.log(`export ${name}=${value}`);
}
