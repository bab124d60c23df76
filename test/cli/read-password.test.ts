import { Readable } from 'node:stream';
import { mock } from 'node:test';
import { expect } from 'chai';
import { readPassword } from '../../src/cli/read-password.ts';

describe('reading a password from standard input', () => {
  afterEach(() => mock.reset());

  it('the password is the first line, with its spaces', async () => {
    mock.getter(process, 'stdin', () => Readable.from([' first \r\nsecond\n']));
    expect(await readPassword()).to.equal(' first ');
  });

  it('without a line, the command says how to give a password', async () => {
    mock.getter(process, 'stdin', () => Readable.from([]));
    expect(await readPassword().catch((error) => error.code)).to.equal('NO_PASSWORD');
  });

  for (const [again, result] of [
    ['secret', 'secret'],
    ['Secret', 'PASSWORDS_DIFFER'],
  ])
    it(`at a terminal it is typed twice; "secret" and "${again}" give ${result}`, async () => {
      const terminal = Object.assign(new Readable({ read() {} }), { isTTY: true });
      const lines = ['secret', again];
      mock.getter(process, 'stdin', () => terminal);
      // Prompts go to stderr and end with ": ". Each prompt is answered with the next line.
      mock.method(process.stderr, 'write', (text: string) => {
        if (text.endsWith(': ')) setImmediate(() => terminal.push(`${lines.shift()}\n`));
      });
      expect(await readPassword().catch((error) => error.code)).to.equal(result);
    });
});
