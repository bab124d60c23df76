/**
 * Tells a data folder from its copies (HLD-2). Each start makes a new marker file, and the database stores its inode and
 * its time of birth. A copy cannot keep these; a rename or a change of owner does. The marker is new each time, so that
 * an old copy is also noticed when it is written over the folder.
 */
import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FolderIdentity } from '../store/installation/payment-holds.ts';

const MARKER = /^identity-[0-9a-f]{16}$/;

/**
 * Only for a folder that has the database. The earlier markers stay until the new one is stored.
 * @param start gives the identity to `startRooftally`, as its option `folderIdentity`
 */
export async function withFolderIdentity<T>(
  folder: string,
  start: (identity: FolderIdentity) => Promise<T>,
): Promise<T> {
  const identityOf = (name: string): string => {
    const { ino, birthtimeNs } = statSync(join(folder, name), { bigint: true });
    return `${name}/${ino}/${birthtimeNs}`;
  };
  const earlier = readdirSync(folder).filter((name) => MARKER.test(name));
  const next = `identity-${randomBytes(8).toString('hex')}`;
  writeFileSync(join(folder, next), '', { flush: true });
  const started = await start({ found: earlier.map(identityOf), next: identityOf(next) });
  for (const name of earlier) rmSync(join(folder, name), { force: true });
  return started;
}
