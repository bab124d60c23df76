// Finds a browser and a Chinese font for the browser tests and the screenshots: an installed Chromium, Chrome or Edge.
// On Debian, what the machine lacks is unpacked from its packages into the folder `.stack`. Nothing is installed.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import which from 'which';
import { MACHINE_SUITE, unpackPackages } from '../../../src/stack/debian-packages.ts';
import { waitForLock } from '../../../src/stack/folder-lock.ts';
import { type OperatingSystem, readOperatingSystem } from '../../../src/stack/operating-system.ts';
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
/** The Chinese font has Latin letters too, but its apostrophes leave gaps. */
const LATIN_FONT_PACKAGE = {
  ...FONT_PACKAGE,
  name: 'latin-font',
  label: 'a Latin font',
  packages: ['fonts-roboto-unhinted'],
};
const COMMANDS = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'microsoft-edge'];
const MAC_APPLICATIONS = ['Chromium', 'Google Chrome', 'Microsoft Edge'];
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
  /** Default: this one. */
  readonly system?: OperatingSystem;
  /** For pictures that people will see. */
  readonly withLatinFont?: boolean;
}

export class NoBrowserError extends Error {}

/** @throws NoBrowserError */
export async function findBrowser({
  root,
  environment: callerEnvironment,
  log,
  system = readOperatingSystem(),
  withLatinFont = false,
}: BrowserOptions): Promise<BrowserProgram> {
  const folder = resolve(root, 'browser');
  const lock = await waitForLock(join(folder, 'lock'), {
    timeoutMs: INSTALL_TIMEOUT_MS,
    onWait: (owner) => log(`waiting for process ${owner}, which is installing a browser`),
  });
  try {
    const installed = listInstalled(system, callerEnvironment).find(isUsable);
    // Ubuntu has Chromium only as a snap.
    if (installed === undefined && (!system.family.includes('debian') || system.family.includes('ubuntu')))
      throw new NoBrowserError('no Chrome, Edge or Chromium is installed (a snap does not count)');
    const font = system.family.includes('debian')
      ? await fontEnvironment(root, folder, log, withLatinFont)
      : {};
    const environment = { ...callerEnvironment, ...font } as Record<string, string>;
    if (installed !== undefined) return { executablePath: installed, env: environment };
    return await unpackedChromium(root, environment, log).catch((error) => {
      throw new NoBrowserError(
        `no Chrome, Edge or Chromium is installed, and Debian's could not be fetched (${error.message})`,
      );
    });
  } finally {
    lock.release();
  }
}

function listInstalled(
  { platform }: OperatingSystem,
  { PATH, HOME }: BrowserOptions['environment'],
): string[] {
  const folders = platform === 'darwin' ? ['/Applications', `${HOME}/Applications`] : [];
  return [
    ...COMMANDS.flatMap((command) => which.sync(command, { path: PATH ?? '', nothrow: true }) ?? []),
    ...folders.flatMap((folder) =>
      MAC_APPLICATIONS.map((name) => `${folder}/${name}.app/Contents/MacOS/${name}`),
    ),
  ];
}

/** A snap has its own /tmp, so it sees no file that a test uploads. Without the snap, Ubuntu's command only fails. */
function isUsable(executable: string): boolean {
  const { status, stdout } = spawnSync(executable, ['--version'], { encoding: 'utf8', timeout: 20_000 });
  return status === 0 && !/\bsnap\b/.test(stdout);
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

/** Provides a Chinese font if the machine has none. Without one, pages show boxes, but have the same text. */
async function fontEnvironment(
  root: string,
  folder: string,
  log: (line: string) => void,
  withLatinFont: boolean,
): Promise<Record<string, string>> {
  if (hasChineseFont() && !withLatinFont) return {};
  const unpacked = await unpackPackages(FONT_PACKAGE, resolve(root, 'packages'), log).catch((error) =>
    log(`going on without a Chinese font: ${error.message}`),
  );
  if (!unpacked) return {};
  const latin = withLatinFont
    ? [await unpackPackages(LATIN_FONT_PACKAGE, resolve(root, 'packages'), log)]
    : [];
  const folders = ['/', unpacked, ...latin].map((one) => `<dir>${join(one, 'usr', 'share', 'fonts')}</dir>`);
  const configuration = join(folder, withLatinFont ? 'picture-fonts.conf' : 'fonts.conf');
  mkdirSync(dirname(configuration), { recursive: true });
  // This configuration adds the unpacked font to the machine's fonts, as the fallback of every font family.
  writeFileSync(
    configuration,
    `<?xml version="1.0"?><!DOCTYPE fontconfig SYSTEM "fonts.dtd"><fontconfig>
${folders.join('')}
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
