import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect } from 'chai';
import { chooseDataFolderOfClone, type UserFolders } from '../../src/cli/default-data-folder.ts';

describe('the data folder of a clone', () => {
  let parent: string;
  const at = (path: string) => join(parent, path);
  const make = (path: string) => mkdirSync(path, { recursive: true });
  const choose = (clone = 'books', user: Partial<UserFolders> = {}) =>
    chooseDataFolderOfClone(at(clone), { platform: 'linux', home: at('home'), dataHome: undefined, ...user });

  beforeEach(() => {
    parent = mkdtempSync(join(tmpdir(), 'rooftally-clones-'));
    make(at('books'));
  });
  afterEach(() => rmSync(parent, { recursive: true }));

  it('RUN-11 a new installation is in the user’s data directory', () => {
    for (const [user, directory] of [
      [{}, 'home/.local/share'],
      [{ dataHome: '' }, 'home/.local/share'],
      [{ dataHome: 'relative' }, 'home/.local/share'],
      [{ dataHome: at('disk') }, 'disk'],
      [{ platform: 'darwin' }, 'home/Library/Application Support'],
      [{ platform: 'win32' }, 'home/AppData/Local'],
    ] as const)
      expect(dirname(choose('books', user)), JSON.stringify(user)).to.equal(at(`${directory}/rooftally`));
  });

  it('RUN-11 each path of a clone has a folder of its own, whose name never changes', () => {
    expect(choose('other/books')).not.to.equal(choose('books'));
    const user = { platform: 'linux', home: at('home'), dataHome: undefined } as const;
    expect(basename(chooseDataFolderOfClone('/nowhere/books', user))).to.equal('books-2f6f3fcd');
  });

  it('RUN-11 an existing data/ stays in use, also an empty one and a link to a disk that is away', () => {
    make(at('books/data'));
    expect(choose()).to.equal(at('books/data'));
    make(at('linked'));
    symlinkSync(at('unmounted/data'), at('linked/data'));
    expect(choose('linked')).to.equal(at('linked/data'));
  });

  it('RUN-11 a later data/ takes over only if it has an installation', () => {
    const ofUser = choose();
    make(join(ofUser, 'mysql'));
    make(at('books/data/spreadsheets'));
    expect(choose()).to.equal(ofUser);
    make(at('books/data/mysql'));
    expect(choose()).to.equal(at('books/data'));
  });
});
