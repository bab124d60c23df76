/**
 * A "root" is a folder into which Debian packages were unpacked. Its programs run through its own dynamic loader
 * (`ld-linux-…`), because the C library of the machine may be too old for them.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { findInRoot, installationIn } from '../../src/stack/unpacked-root.ts';

describe('programs in unpacked packages', () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'rooftally-'));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  function create(path: string): string {
    const file = join(root, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, '');
    return file;
  }

  it('a program is called through the loader of the packages, with all their folders of libraries', () => {
    const program = create('usr/bin/redis-server');
    const library = create('usr/lib/aarch64-linux-gnu/libssl.so.3');
    // Only folders that are named after an architecture count as folders of libraries.
    create('usr/lib/other/file');
    // The root has no loader yet.
    expect(findInRoot(root, 'redis-server')).to.equal(null);
    const loader = create('lib/aarch64-linux-gnu/ld-linux-aarch64.so.1');
    expect(findInRoot(root, 'redis-server')).to.deep.equal({
      executable: loader,
      leadingArgs: ['--library-path', `${dirname(library)}:${dirname(loader)}`, program],
    });
    expect(findInRoot(root, 'mysqld')).to.equal(null);
  });

  for (const flavour of ['mysql', 'mariadb'])
    it(`the folders of ${flavour} are found`, () => {
      const folders = {
        shareFolder: create(`usr/share/${flavour}`),
        pluginFolder: create(`usr/lib/${flavour}/plugin`),
      };
      expect(installationIn(root)).to.deep.equal({ baseFolder: join(root, 'usr'), ...folders });
    });
});
