// Finds Chromium and a Chinese font for the browser tests and the screenshots. If the machine has none, they are
// unpacked from Debian's packages into the stack's own folder. Nothing is installed.

import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { unpackPackages } from './debian-packages.ts';
import { waitForLock } from './folder-lock.ts';
import { isExecutable } from './locate.ts';
import { libraryFoldersIn } from './unpacked-root.ts';

const CHROMIUM_PACKAGE = {
  name: 'chromium',
  label: 'Chromium',
  suite: null,
  packages: ['chromium-headless-shell'],
};
const FONT_PACKAGE = {
  name: 'chinese-font',
  label: 'a Chinese font',
  suite: null,
  packages: ['fonts-wqy-microhei'],
};
const COMMANDS = ['chromium', 'chromium-browser', 'google-chrome'];
const INSTALL_TIMEOUT_MS = 10 * 60_000;

/** Launch options for Playwright. */
export interface BrowserProgram {
  readonly executablePath: string;
  readonly env: Record<string, string>;
}

interface BrowserOptions {
  /** The stack's folder, `.stack`. */
  readonly root: string;
  /** The caller's environment variables. The browser gets them too. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly log: (line: string) => void;
}

export async function findBrowser({
  root,
  environment: given,
  log,
}: BrowserOptions): Promise<BrowserProgram> {
  const folder = resolve(root, 'browser');
  const lock = await waitForLock(join(folder, 'lock'), {
    timeoutMs: INSTALL_TIMEOUT_MS,
    onWait: (owner) => log(`waiting for process ${owner}, which is installing a browser`),
  });
  try {
    const environment = { ...given, ...(await fontEnvironment(root, folder, log)) } as Record<string, string>;
    const installed = onPath(given.PATH ?? '');
    if (installed !== null) return { executablePath: installed, env: environment };
    return await unpackedChromium(root, environment, log);
  } finally {
    lock.release();
  }
}

function onPath(path: string): string | null {
  const folders = path.split(':').filter(Boolean);
  const candidates = COMMANDS.flatMap((command) => folders.map((folder) => join(folder, command)));
  return candidates.find(isExecutable) ?? null;
}

/**
 * A machine without Chromium may also lack the libraries that Chromium needs, so they are unpacked with it. The machine's
 * own libraries come first, because its loader only works with its own C library.
 */
async function unpackedChromium(
  root: string,
  environment: Record<string, string>,
  log: (line: string) => void,
): Promise<BrowserProgram> {
  const unpacked = await unpackPackages(CHROMIUM_PACKAGE, resolve(root, 'packages'), log);
  const unpackedLibraries = libraryFoldersIn(unpacked);
  const systemLibraries = unpackedLibraries.map((folder) => folder.slice(unpacked.length));
  const audioLibraries = unpackedLibraries.map((folder) => join(folder, 'pulseaudio'));
  return {
    executablePath: join(unpacked, 'usr/lib/chromium/chromium-headless-shell'),
    env: {
      ...environment,
      LD_LIBRARY_PATH: [...systemLibraries, ...unpackedLibraries, ...audioLibraries].join(':'),
    },
  };
}

/** Provides a Chinese font if the machine has none. Without one, pages show boxes instead of Chinese text. */
async function fontEnvironment(
  root: string,
  folder: string,
  log: (line: string) => void,
): Promise<Record<string, string>> {
  if (await hasChineseFont()) return {};
  const unpacked = await unpackPackages(FONT_PACKAGE, resolve(root, 'packages'), log);
  const configuration = join(folder, 'fonts.conf');
  mkdirSync(dirname(configuration), { recursive: true });
  writeFileSync(
    configuration,
    `<?xml version="1.0"?><!DOCTYPE fontconfig SYSTEM "fonts.dtd"><fontconfig>
<dir>/usr/share/fonts</dir><dir>${join(unpacked, 'usr', 'share', 'fonts')}</dir>
<match><edit name="family" mode="append_last" binding="strong"><string>WenQuanYi Micro Hei</string></edit></match>
<cachedir>${join(folder, 'font-cache')}</cachedir></fontconfig>\n`,
  );
  return { FONTCONFIG_FILE: configuration };
}

async function hasChineseFont(): Promise<boolean> {
  const fonts = '/usr/share/fonts';
  if (!existsSync(fonts)) return false;
  return readdirSync(fonts, { recursive: true }).some((file) =>
    /cjk|wqy|sourcehan|noto.*sc/i.test(String(file)),
  );
}
