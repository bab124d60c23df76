/** The text with which the demo ends its story: which pages to open, and which commands to try. */

import { join, relative } from 'node:path';
import { WORK_FOLDER } from '../../src/cli/folders.ts';
import { say } from '../../src/cli/output/say.ts';
import { EXAMPLE_USERS } from './example-users.ts';
import type { LoadedExample } from './load-example.ts';
import { EXAMPLES_FOLDER } from './seeds.ts';

export interface Page {
  readonly title: string;
  readonly path: string;
  readonly needsSignIn?: boolean;
}

const PAGES: readonly Page[] = [
  { title: 'console', path: '/console', needsSignIn: true },
  { title: 'Bull Board', path: '/admin/board', needsSignIn: true },
  { title: 'API docs', path: '/docs' },
  { title: 'OpenAPI', path: '/openapi.json' },
  { title: 'metrics', path: '/metrics', needsSignIn: true },
];

/** Returns those pages that this server has. */
export async function findPages(url: string): Promise<Page[]> {
  const found = await Promise.all(
    PAGES.map(async (page) => {
      const response = await fetch(url + page.path, { redirect: 'manual' });
      await response.body?.cancel();
      return response.status === 404 ? [] : [page];
    }),
  );
  return found.flat();
}

export interface RunningDemo {
  readonly url: string;
  readonly adminToken: string;
  readonly userPassword: string;
  readonly example: LoadedExample;
}

const EXAMPLE_PUSH = relative(WORK_FOLDER, join(EXAMPLES_FOLDER, 'pushes/4-qinggeng-correction.json'));
const TITLE_WIDTH = 12;

export function invitation(
  { url, adminToken, userPassword, example }: RunningDemo,
  pages: readonly Page[],
): string[] {
  const signInHint = say({ en: '  (sign in as below)', zh: '  （登录方式见下）' });
  return [
    say({ en: `Rooftally is running at ${url}:`, zh: `Rooftally 正在运行：${url}` }),
    ...pages.map(
      ({ title, path, needsSignIn }) =>
        `  ${title.padEnd(TITLE_WIDTH)}${url}${path}${needsSignIn ? signInHint : ''}`,
    ),
    '',
    say({ en: `Sign in with the password ${userPassword} as`, zh: `登录密码 ${userPassword}，用户：` }),
    ...EXAMPLE_USERS.map(({ name, about }) => `  ${name.padEnd(TITLE_WIDTH)}${say(about)}`),
    '',
    say({ en: `API clients use the admin token ${adminToken}.`, zh: `程序使用管理令牌 ${adminToken}。` }),
    '',
    say({ en: 'Send a push from a second terminal:', zh: `在另一个终端报送账单：` }),
    `  npx rooftally push ${EXAMPLE_PUSH} --watch`,
    say({ en: 'or with curl:', zh: `或使用 curl：` }),
    `  curl -sS ${url}/api/v1/pushes -H 'Authorization: Bearer ${example.partners[0]?.demoKey}' \\`,
    `    -H "Idempotency-Key: try-$(date +%s)" -H 'Content-Type: application/json' --data @${EXAMPLE_PUSH}`,
    '',
    say({
      en: 'Press Ctrl-C to stop. The data is kept. To delete it and start again: npx rooftally demo --cluster --fresh',
      zh: `按 Ctrl-C 停止。数据会保留；npx rooftally demo --cluster --fresh 可重新开始。`,
    }),
  ];
}
