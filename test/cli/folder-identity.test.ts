import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { withFolderIdentity } from '../../src/cli/folder-identity.ts';

describe('the identity of a data folder', () => {
  let root: string;
  let stored: string;
  const at = (name: string) => join(root, name);
  const start = (name: string) => withFolderIdentity(at(name), async (identity) => identity);
  beforeEach(async () => {
    root = mkdtempSync(join(tmpdir(), 'rooftally-identity-'));
    mkdirSync(at('data'));
    stored = (await start('data')).next;
  });
  afterEach(() => rmSync(root, { recursive: true }));

  it('HLD-2 survives a failed start and a rename', async () => {
    await withFolderIdentity(at('data'), () => Promise.reject(new Error('no database'))).catch(() => {});
    renameSync(at('data'), at('moved'));
    expect((await start('moved')).found).to.include(stored);
  });

  it('HLD-2 is not copied with the folder', async () => {
    cpSync(at('data'), at('copy'), { recursive: true, preserveTimestamps: true });
    expect((await start('copy')).found)
      .to.have.length(1)
      .and.not.include(stored);
  });
});
