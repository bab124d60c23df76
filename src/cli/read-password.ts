/**
 * Reads a password that is typed twice without being shown, or the first line of standard input. A password is never an
 * argument, because other users of the machine can see arguments.
 */
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { Failure } from '../errors/errors.ts';
import { exitCodeOf } from './interruption.ts';
import { say } from './output/say.ts';

export async function readPassword(): Promise<string> {
  if (!process.stdin.isTTY) return readFirstLine();
  const password = await askHidden(say({ en: 'Password: ', zh: '密码：' }));
  if ((await askHidden(say({ en: 'Again: ', zh: '再次输入：' }))) === password) return password;
  throw new Failure('PASSWORDS_DIFFER', {
    en: 'The two passwords are not the same',
    zh: '两次输入的密码不一致',
  });
}

async function readFirstLine(): Promise<string> {
  const lines = createInterface({ input: process.stdin });
  for await (const line of lines) {
    lines.close();
    return line;
  }
  throw new Failure('NO_PASSWORD', {
    en: 'Type the password at a terminal, or send it to standard input',
    zh: '请在终端输入密码，或通过标准输入提供',
  });
}

/** Readline repeats typed characters on its output. That output is discarded, so the question is printed separately. */
async function askHidden(question: string): Promise<string> {
  const discardedEcho = new Writable({ write: (_chunk, _encoding, done) => done() });
  const terminal = createInterface({ input: process.stdin, output: discardedEcho, terminal: true });
  terminal.once('SIGINT', () => process.exit(exitCodeOf('SIGINT')));
  process.stderr.write(question);
  try {
    return await terminal.question('');
  } finally {
    terminal.close();
    process.stderr.write('\n');
  }
}
