/** The settings of the company login (OpenID Connect). */
import { z } from 'zod';

/** The length of the column in which it is stored. */
const ISSUER_LENGTH_MAX = 255;
const LOOPBACK_HOSTS = ['localhost', '127.0.0.1', '[::1]'];

export const companyLoginVariables = {
  ROOFTALLY_OIDC_ISSUER: z
    .string()
    .refine(
      isIssuer,
      'must look like https://login.example.com/realms/staff, without /.well-known/…; http:// works only on loopback',
    )
    .transform((text) => new URL(text).href)
    .optional()
    .describe(
      'Issuer of your OpenID Connect provider. It turns [single sign-on](company-login.md) on, and needs the next two and `ROOFTALLY_PUBLIC_URL`.',
    ),
  ROOFTALLY_OIDC_CLIENT_ID: z.string().optional().describe('Client id of Rooftally at the provider.'),
  ROOFTALLY_OIDC_CLIENT_SECRET: z.string().optional().describe('Secret of this client.'),
  ROOFTALLY_OIDC_CLIENT_AUTH: z
    .enum(['client_secret_post', 'client_secret_basic'])
    .optional()
    .describe(
      'How the client authenticates. Without it: `client_secret_post` if the provider lists that, and else `client_secret_basic`.',
    ),
  ROOFTALLY_EMERGENCY_ADMIN: z
    .string()
    .trim()
    .regex(/^[^,;]{1,40}$/, 'must be the name of one user')
    .optional()
    .describe(
      'Name of a user. It [turns passwords off](company-login.md#turn-passwords-off) for everybody else; each sign-in with this password is reported.',
    ),
};

type Name = keyof typeof companyLoginVariables | 'ROOFTALLY_PUBLIC_URL';
type Given = { readonly [Key in Name]?: string | undefined };

const CLIENT = ['ROOFTALLY_OIDC_CLIENT_ID', 'ROOFTALLY_OIDC_CLIENT_SECRET'] as const;

/** Null without an issuer. The result is complete only if `companyLoginFaults` finds nothing. */
export function companyLoginOf(env: Given) {
  if (env.ROOFTALLY_OIDC_ISSUER === undefined) return null;
  return {
    issuer: env.ROOFTALLY_OIDC_ISSUER,
    clientId: env.ROOFTALLY_OIDC_CLIENT_ID!,
    clientSecret: env.ROOFTALLY_OIDC_CLIENT_SECRET!,
    clientAuth: env.ROOFTALLY_OIDC_CLIENT_AUTH ?? null,
    publicUrl: env.ROOFTALLY_PUBLIC_URL!,
    emergencyAdmin: env.ROOFTALLY_EMERGENCY_ADMIN ?? null,
  };
}

export function companyLoginFaults(env: Given): string[] {
  if (env.ROOFTALLY_OIDC_ISSUER === undefined)
    return ([...CLIENT, 'ROOFTALLY_EMERGENCY_ADMIN'] as const)
      .filter((name) => env[name] !== undefined)
      .map((name) => `${name} needs ROOFTALLY_OIDC_ISSUER`);
  return ([...CLIENT, 'ROOFTALLY_PUBLIC_URL'] as const)
    .filter((name) => env[name] === undefined)
    .map((name) => `ROOFTALLY_OIDC_ISSUER needs ${name}`);
}

/** With the address of the discovery document, `openid-client` would not compare the issuer in it. */
function isIssuer(text: string): boolean {
  const url = URL.parse(text);
  if (url === null || url.href !== url.origin + url.pathname) return false;
  if (url.href.length > ISSUER_LENGTH_MAX || url.pathname.includes('/.well-known/')) return false;
  return url.protocol === 'https:' || (url.protocol === 'http:' && LOOPBACK_HOSTS.includes(url.hostname));
}
