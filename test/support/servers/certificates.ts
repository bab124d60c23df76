/** A certificate authority for one test, and server certificates that it has signed. All files are temporary. */
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import forge from 'node-forge';

const VALID_DAYS = 2;
const DAY_MS = 86_400_000;
const KEY_BITS = 2048;
/** The numbers of RFC 5280 for the kinds of alternative names. */
const NAME_TYPE = { dns: 2, ip: 7 };

/** Paths of files, as the settings of servers and clients need them. */
export interface ServerCertificate {
  readonly certFile: string;
  readonly keyFile: string;
}

export interface ServerNames {
  readonly dns?: readonly string[];
  readonly ip?: readonly string[];
}

export interface Authority {
  readonly caFile: string;
  /** Creates a certificate for a server with these names and addresses. `name` is used for its files. */
  sign(name: string, reachedBy: ServerNames): ServerCertificate;
  /** Deletes all files. */
  remove(): void;
}

export function makeAuthority(commonName = 'Test Authority'): Authority {
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-ca-'));
  const write = (name: string, text: string) => {
    const file = join(folder, name);
    writeFileSync(file, text, { mode: 0o600 });
    return file;
  };
  const subject = [{ name: 'commonName', value: commonName }];
  const authority = makeKeys();
  const certificate = makeCertificate(authority.publicKey, subject, subject, [
    { name: 'basicConstraints', cA: true, critical: true },
  ]);
  certificate.sign(authority.privateKey, forge.md.sha256.create());
  return {
    caFile: write('ca.pem', forge.pki.certificateToPem(certificate)),
    sign: (name, { dns = [], ip = [] }) => {
      const server = makeKeys();
      const altNames = [
        ...dns.map((value) => ({ type: NAME_TYPE.dns, value })),
        ...ip.map((value) => ({ type: NAME_TYPE.ip, ip: value })),
      ];
      const signed = makeCertificate(server.publicKey, [{ name: 'commonName', value: name }], subject, [
        { name: 'subjectAltName', altNames },
      ]);
      signed.sign(authority.privateKey, forge.md.sha256.create());
      return {
        certFile: write(`${name}.pem`, forge.pki.certificateToPem(signed)),
        keyFile: write(`${name}-key.pem`, server.pem),
      };
    },
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}

/** Node creates RSA keys many times faster than the library. */
function makeKeys() {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', {
    modulusLength: KEY_BITS,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs1', format: 'pem' },
  });
  return {
    publicKey: forge.pki.publicKeyFromPem(publicKey),
    privateKey: forge.pki.privateKeyFromPem(privateKey),
    pem: privateKey,
  };
}

function makeCertificate(
  publicKey: forge.pki.PublicKey,
  subject: forge.pki.CertificateField[],
  issuer: forge.pki.CertificateField[],
  extensions: object[],
): forge.pki.Certificate {
  const certificate = forge.pki.createCertificate();
  certificate.publicKey = publicKey;
  // The number begins with 01, because a first bit of 1 would make it negative.
  certificate.serialNumber = `01${randomBytes(8).toString('hex')}`;
  // Valid since yesterday, so that a small difference between clocks does not matter.
  certificate.validity.notBefore = new Date(Date.now() - DAY_MS);
  certificate.validity.notAfter = new Date(Date.now() + VALID_DAYS * DAY_MS);
  certificate.setSubject(subject);
  certificate.setIssuer(issuer);
  certificate.setExtensions(extensions);
  return certificate;
}
