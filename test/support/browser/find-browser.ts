// Finds Chromium and a Chinese font for the browser tests and the screenshots. If the machine has none, they are
// unpacked from Debian's packages into the folder `.stack`. Nothing is installed.

import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { MACHINE_SUITE, unpackPackages } from '../../../src/stack/debian-packages.ts';
import { waitForLock } from '../../../src/stack/folder-lock.ts';
import { findOnPath } from '../../../src/stack/locate.ts';
import { libraryFoldersIn } from '../../../src/stack/unpacked-root.ts';

const CHROMIUM_PACKAGE = {
  name: 'chromium',
  label: 'Chromium',
  suite: MACHINE_SUITE,
  packages: ['chromium-headless-shell'],
};
const FONT_PACKAGE = {
  name: 'chinese-font',
  label: 'a Chinese font',
  suite: MACHINE_SUITE,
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
  environment: callerEnvironment,
  log,
}: BrowserOptions): Promise<BrowserProgram> {
  const folder = resolve(root, 'browser');
  const lock = await waitForLock(join(folder, 'lock'), {
    timeoutMs: INSTALL_TIMEOUT_MS,
    onWait: (owner) => log(`waiting for process ${owner}, which is installing a browser`),
  });
  try {
    const environment = { ...callerEnvironment, ...(await fontEnvironment(root, folder, log)) } as Record<
      string,
      string
    >;
    const [installed] = COMMANDS.flatMap(
      (command) => findOnPath(command, callerEnvironment.PATH ?? '') ?? [],
    );
    if (installed !== undefined) return { executablePath: installed, env: environment };
    return await unpackedChromium(root, environment, log);
  } finally {
    lock.release();
  }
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
  // The same paths without the prefix, such as /usr/lib/x86_64-linux-gnu.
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
  if (hasChineseFont()) return {};
  const unpacked = await unpackPackages(FONT_PACKAGE, resolve(root, 'packages'), log);
  const configuration = join(folder, 'fonts.conf');
  mkdirSync(dirname(configuration), { recursive: true });
  // This configuration adds the unpacked font to the machine's fonts, as the fallback of every font family.
  writeFileSync(
    configuration,
    `<?xml version="1.0"?><!DOCTYPE fontconfig SYSTEM "fonts.dtd"><fontconfig>
<dir>/usr/share/fonts</dir><dir>${join(unpacked, 'usr', 'share', 'fonts')}</dir>
<match><edit name="family" mode="append_last" binding="strong"><string>WenQuanYi Micro Hei</string></edit></match>
<cachedir>${join(folder, 'font-cache')}</cachedir></fontconfig>\n`,
  );
  return { FONTCONFIG_FILE: configuration };
}

/** Recognises the usual Chinese fonts by their file names: Noto, WenQuanYi (wqy) and Source Han. */
function hasChineseFont(): boolean {
  const fonts = '/usr/share/fonts';
  if (!existsSync(fonts)) return false;
  return readdirSync(fonts, { recursive: true }).some((file) =>
    /cjk|wqy|sourcehan|noto(sans|serif)sc/i.test(String(file)),
  );
}
