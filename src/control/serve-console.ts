/**
 * Serves the web console under `/console/`: the files that `npm run console` built. These files contain no data. The
 * pages load their data from the operators' API, which requires a sign-in. A browser that is not signed in is sent to
 * the sign-in page.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import express, { type ErrorRequestHandler, type RequestHandler, type Response, Router } from 'express';
import serveCompressed from 'express-static-gzip';
import type { SessionKeys } from '../api/access/session.ts';
import { hasSession } from '../api/access/signed-in.ts';
import { RefusedError } from '../errors/errors.ts';
import { loginAddress } from './sign-in/next-page.ts';

export const CONSOLE_PATH = '/console';

/** Where `npm run console` puts the built files. */
const CONSOLE_FOLDER = join(import.meta.dirname, '..', '..', 'console', 'dist');

/** Styles need 'unsafe-inline', because Ant Design writes its styles into the page. */
const CONTENT_SECURITY = [
  "default-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "font-src 'self' data:",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'self'",
  "frame-ancestors 'none'",
].join('; ');

export interface ConsoleOptions {
  readonly sessionKeys: SessionKeys;
  /** The folder of the built files, with their index.html. */
  readonly folder?: string;
}

export function consoleRouter({ sessionKeys, folder = CONSOLE_FOLDER }: ConsoleOptions): Router {
  const router = Router({ caseSensitive: true });
  router.use((_request, response, next) => {
    response.set('Content-Security-Policy', CONTENT_SECURITY);
    next();
  });
  // The name of an asset changes with its content, so browsers may keep the file for a year.
  router.use(
    '/assets',
    serveCompressed(join(folder, 'assets'), {
      enableBrotli: true,
      orderPreference: ['br'],
      index: false,
      serveStatic: { immutable: true, maxAge: '1y' },
    }),
  );
  // A page that was opened before an update may ask for an old asset. It must not get index.html instead.
  router.use('/assets', (request) => {
    const file = request.path.slice(0, 200);
    throw new RefusedError('not-found', 'NO_SUCH_FILE', {
      en: `The console has no file ${file}. Reload the page.`,
      zh: `控制台没有文件 ${file}，请刷新页面。`,
    });
  });
  router.use('/assets', withoutEncoding);
  router.use(express.static(folder, { index: false, maxAge: '1h' }));
  // Every other address is a page of the console. All pages use the same index.html; its script shows the right one.
  router.get('/{*page}', sendToLogin(sessionKeys), (_request, response) => sendIndex(response, folder));
  return router;
}

/** The library names the encoding before it opens the file, which a new build may have removed. */
const withoutEncoding: ErrorRequestHandler = (error, _request, response, next) => {
  if (!response.headersSent) response.removeHeader('Content-Encoding');
  next(error);
};

function sendToLogin(keys: SessionKeys): RequestHandler {
  return (request, response, next) => {
    if (hasSession(keys, request)) next();
    else response.redirect(303, loginAddress(request.originalUrl));
  };
}

function sendIndex(response: Response, folder: string): void {
  if (!existsSync(join(folder, 'index.html'))) {
    throw new RefusedError('unavailable', 'CONSOLE_NOT_BUILT', {
      en: 'The console is not built. Run "npm run console", then reload the page.',
      zh: '控制台尚未构建。请运行 "npm run console"，然后刷新页面。',
    });
  }
  // Without `root`, Express would refuse the file if Rooftally is installed below a folder such as `.nvm`.
  response.set('Cache-Control', 'no-cache').sendFile('index.html', { root: folder });
}
