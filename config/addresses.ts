/**
 * Zod schemas for the addresses of MySQL and Redis, and for the certificate files of their TLS connections.
 *
 * A parameter of an address that would have no effect is refused, and the message names the setting to use instead.
 * Otherwise an operator could write `?ssl-mode=REQUIRED` and believe that it works. An address contains a password, so
 * messages repeat only the names of its parameters.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { z } from 'zod';

export function databaseAddress() {
  return addressSchema(/^mysql:\/\//, 'must look like mysql://user:password@host:3306/rooftally', (url) => [
    ...(/^\/[^/]+$/.test(url.pathname)
      ? []
      : ['must end with the name of one database, as in mysql://…/rooftally']),
    ...[...url.searchParams]
      .filter((parameter) => !isOwnCharset(parameter))
      .map(([name]) => noEffectMessage(name, databaseAdvice(name))),
  ]);
}

/** Whether the parameter asks for the character set that every connection has anyway. It cannot mislead anybody. */
export function isOwnCharset([name, value]: readonly [string, string]): boolean {
  return name === 'charset' && /^utf8mb4(_\w+)?$/i.test(value);
}

const REDIS_FORMS =
  'must look like redis://host:6379/0, rediss://host:6380/0 (TLS) or redis+sentinel://host:26379/name';
/** `redis+sentinel://[user:password@]host[:port][,host[:port]…]/name-of-the-primary[/database]`; TLS: `rediss+…` */
const SENTINEL_ADDRESS =
  /^rediss?\+sentinel:\/\/(?:[^/@]*@)?[^/@:,?#]+(?::\d+)?(?:,[^/@:,?#]+(?::\d+)?)*\/[\w.-]+(?:\/\d+)?$/;

export function namesSentinels(redisUrl: string): boolean {
  return /^rediss?\+sentinel:/.test(redisUrl);
}

export function redisAddress() {
  const server = addressSchema(/^rediss?:\/\//, REDIS_FORMS, (url) => [
    ...(/^(\/\d*)?$/.test(url.pathname)
      ? []
      : ['must end with the number of a database, as in redis://host:6379/0']),
    ...[...url.searchParams.keys()]
      // `family` has an effect: it chooses IPv4 or IPv6.
      .filter((name) => name !== 'family')
      .map((name) => noEffectMessage(name, redisAdvice(name))),
  ]);
  const sentinel = z
    .string()
    .regex(SENTINEL_ADDRESS, 'must look like redis+sentinel://:password@host1:26379,host2:26379/name');
  // The URL parser does not accept several hosts, so addresses of sentinels are checked separately.
  return z.string().superRefine((text, context) => {
    const parsed = (namesSentinels(text) ? sentinel : server).safeParse(text);
    for (const { message } of parsed.error?.issues ?? []) context.addIssue({ code: 'custom', message });
  });
}

/**
 * @param formMessage the error for a text that is not a URL with this scheme
 * @param faultsOf returns a message for each mistake that is specific to this kind of server
 */
function addressSchema(scheme: RegExp, formMessage: string, faultsOf: (url: URL) => string[]) {
  return z.string().superRefine((text, context) => {
    const faults =
      !scheme.test(text) || !URL.canParse(text)
        ? [formMessage]
        : [...faultsOf(new URL(text)), ...faultsOfAnyAddress(new URL(text))];
    for (const message of faults) context.addIssue({ code: 'custom', message });
  });
}

function faultsOfAnyAddress(url: URL): string[] {
  const faults: string[] = [];
  if (url.hostname === '') faults.push('names no host');
  if (![url.username, url.password, url.pathname].every(isDecodable))
    faults.push('has a "%" that begins no code; write a "%" of the password as %25');
  if (url.hash !== '') faults.push('has a "#" that ends it; write a "#" of the password as %23');
  return faults;
}

function isDecodable(part: string): boolean {
  try {
    decodeURIComponent(part);
    return true;
  } catch {
    return false;
  }
}

function noEffectMessage(name: string, advice: string): string {
  return `the parameter "${name.slice(0, 60)}" has no effect there; ${advice}`;
}

/** Recognises the parameters of other database clients, such as `ssl-ca`, `sslmode` and `connectionLimit`. */
function databaseAdvice(name: string): string {
  if (/ca$|ca[-_]?(file|path)|rootcert/i.test(name)) return 'set ROOFTALLY_DATABASE_CA_FILE instead';
  if (/ssl|tls/i.test(name)) return 'set ROOFTALLY_DATABASE_TLS=required instead';
  if (/pool|connection[-_]?limit/i.test(name)) return 'set ROOFTALLY_DATABASE_POOL instead';
  return 'remove it';
}

function redisAdvice(name: string): string {
  if (/ca$|ca[-_]?(file|path|certs)/i.test(name)) return 'set ROOFTALLY_REDIS_CA_FILE instead';
  if (/ssl|tls/i.test(name)) return 'begin the address with rediss:// instead';
  if (name === 'db')
    return 'end the address with the number of the database instead, as in redis://host:6379/2';
  if (/prefix/i.test(name)) return 'set ROOFTALLY_REDIS_PREFIX instead';
  if (/^(user(name)?|password|auth)$/i.test(name)) return 'write redis://user:password@host:6379/0 instead';
  return 'remove it';
}

/** Reads a file with PEM certificates at once, so that a wrong file is reported together with all other mistakes. */
export function certificateFile() {
  return pemFile('certificate', (text) => new X509Certificate(text));
}

export function privateKeyFile() {
  return pemFile('unencrypted private key', createPrivateKey);
}

/** @param parse throws if the text is not what the file must hold */
function pemFile(what: string, parse: (text: string) => unknown) {
  return z.string().transform((file, context) => {
    try {
      const text = readFileSync(file, 'utf8');
      parse(text);
      return text;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // The file system has codes such as ENOENT; those of the parser begin with ERR_.
      const isFileError = code?.startsWith('E') && !code.startsWith('ERR_');
      const why = isFileError ? `cannot be read (${code})` : `holds no ${what} in PEM`;
      context.addIssue({ code: 'custom', message: `the file ${file} ${why}` });
      return z.NEVER;
    }
  });
}
