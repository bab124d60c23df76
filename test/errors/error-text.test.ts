/**
 * Texts and reports of errors must not contain personal data or passwords (RUN-1). "Zhang" stands for such a value.
 * Quoted parts are hidden unless they are known to be names, such as those of columns. Our own `Failure` keeps its
 * quoted parts, and loses only credentials.
 */
import { expect } from 'chai';
import { ConfigError } from '../../config/config-error.ts';
import { errorLine, errorText } from '../../src/cli/output/error-line.ts';
import { hideCredentials, reportError, textOf } from '../../src/errors/error-text.ts';
import { Failure, toFailure } from '../../src/errors/errors.ts';

const thrownBy = (work: () => unknown): unknown => {
  try {
    work();
  } catch (error) {
    return error;
  }
  return expect.fail('it did not throw');
};
/** An error of the MySQL driver. Its message contains the statement with its values. */
const fromDatabase = (errno: number, sqlMessage: string) =>
  Object.assign(new Error(`insert into t values (12.50, 'Zhang') - ${sqlMessage}`), {
    errno,
    sqlMessage,
    code: 'ER_SOMETHING',
    sqlState: '23000',
    sql: "insert into t values (12.50, 'Zhang')",
  });

describe('texts of errors', () => {
  const messages: [thrown: unknown, says: string][] = [
    [
      fromDatabase(1062, "Duplicate entry 'Zhang-2026-01' for key 't.uk_name'"),
      "Duplicate entry '…' for key 't.uk_name'",
    ],
    [
      fromDatabase(1062, "Duplicate entry 'O'Zhang' for key 'x' for key 't.uk_name'"),
      "Duplicate entry '…' for key 't.uk_name'",
    ],
    [
      fromDatabase(1366, "Incorrect decimal value: 'Zhang' for column 'rent' at row 1"),
      "Incorrect decimal value: '…' for column 'rent' at row 1",
    ],
    [
      fromDatabase(1406, "Data too long for column 'name' at row 2"),
      "Data too long for column 'name' at row 2",
    ],
    [
      fromDatabase(1064, "You have an error near 'Zhang', 12.50)' at line 1"),
      "You have an error near '…' at line 1",
    ],
    [
      fromDatabase(1292, "Truncated incorrect DOUBLE value: 'Zhang\n12"),
      "Truncated incorrect DOUBLE value: '…'",
    ],
    [fromDatabase(1054, "Unknown column 'gone' in 'field list'"), "Unknown column 'gone' in 'field list'"],
    [fromDatabase(1146, "Table 'a.b' doesn't exist"), "Table 'a.b' doesn't exist"],
    [
      new Error("ERR unknown command 'AUTH', with args beginning with: 'default' 'Zhang' "),
      "ERR unknown command '…' ",
    ],
    ...[
      "NOPERM User a has no permissions to run the 'client|setname' command",
      "NOPERM this user has no permissions to run the 'info' command or its subcommand",
      "ERR ACL failure in script: User a has no permissions to run the 'hset' command script: 9f, on @user_script:1.",
    ].map((text): [Error, string] => [new Error(text), text]),
    [new Error("no value 'no permissions to run the 'Zhang' command'"), "no value '…'"],
    [thrownBy(() => JSON.parse('Zhang 12.50')), "Unexpected token '…' is not valid JSON"],
    [thrownBy(() => BigInt('Zhang')), 'Cannot convert … to a BigInt'],
    [thrownBy(() => 'x' in ('Zhang' as unknown as object)), "Cannot use '…' operator"],
    [thrownBy(() => new URL('redis://:Zhang@host:x')), 'Invalid URL'],
    [thrownBy(() => Buffer.alloc('Zhang' as never)), "The '…' argument must be of type number."],
    [
      thrownBy(() => (undefined as unknown as string).length),
      "Cannot read properties of undefined (reading 'length')",
    ],
    [
      new Error("Can't add new command when connection is in closed state"),
      "Can't add new command when connection is in closed state",
    ],
    [new Error('connect to redis://:Zhang@@host:6379 failed'), 'connect to redis://…@host:6379 failed'],
    [new AggregateError([new Error('connect ECONNREFUSED ::1:3306')]), 'connect ECONNREFUSED ::1:3306'],
    [new Failure('X', 'set "maxmemory-policy noeviction"'), 'set "maxmemory-policy noeviction"'],
    ['thrown text', 'thrown text'],
    [new Error('[DecimalError] Invalid argument: 12,50'), '[DecimalError] Invalid argument: …'],
    [new Error('no value `Zhang`'), "no value '…'"],
    [new Error('first line\nZhang'), 'first line'],
    [new Failure('X', 'mysql://a:Zhang@one, redis://:Zhang@two'), 'mysql://…@one, redis://…@two'],
  ];
  for (const [thrown, says] of messages) {
    it(`RUN-1 "${says}"`, () => {
      expect(textOf(thrown)).to.equal(says);
      if (!(thrown instanceof Failure)) expect(toFailure(thrown).message).to.equal(says);
    });
  }

  it('RUN-1 only type, message, code, numbers and stack are kept, also for the causes of an error', () => {
    const cause = Object.assign(new Error('WRONGPASS'), {
      command: { name: 'auth', args: ['default', 'Zhang'] },
    });
    const error = Object.assign(fromDatabase(1062, "Duplicate entry 'Zhang' for key 'k'"), {
      cause,
      parameters: ['Zhang'],
      stack: "Error: Duplicate entry 'Zhang\n   Zhang' for key 'k'\n    at work (file:///app/src/x.ts:1:2)",
    });
    const report = reportError(error);
    expect(report).to.have.all.keys('type', 'message', 'code', 'errno', 'sqlState', 'stack', 'cause');
    expect(report.stack).to.equal(
      "Error: Duplicate entry '…' for key 'k'\n    at work (file:///app/src/x.ts:1:2)",
    );
    expect(report.cause).to.have.all.keys('type', 'message', 'stack');
    expect(JSON.stringify(report)).to.not.include('Zhang');
  });

  it('RUN-1 a long message is cut, and a circular chain of causes ends', () => {
    expect(textOf(new Error('x'.repeat(5_000)))).to.have.length(1_000);
    const circle = new Error('round');
    circle.cause = circle;
    expect(JSON.stringify(reportError(circle)).length).to.be.below(20_000);
  });

  it('RUN-1 an address is shown without user and password', () => {
    expect(hideCredentials('mysql://user:pass@host/db and redis://host')).to.equal(
      'mysql://…@host/db and redis://host',
    );
    expect(hideCredentials('redis://host/0?db=1&password=pass&family=6 failed')).to.equal(
      'redis://host/0?db=1&password=…&family=6 failed',
    );
    for (const name of ['pass', 'passwd', 'pwd', 'auth', 'secret', 'access_token', 'KEY'])
      expect(hideCredentials(`https://host/?${name}=a&${name}=b`)).to.equal(
        `https://host/?${name}=…&${name}=…`,
      );
  });

  it('RUN-1 the command line shows neither passwords nor quoted values', () => {
    const address = 'mysql://user:Zhang@host';
    for (const error of [
      new Failure('X', address),
      new ConfigError([address]),
      new Error(`${address} has no 'Zhang'`),
    ])
      for (const show of [errorLine, errorText])
        expect(show(error)).to.include('mysql://…@host').and.to.not.include('Zhang');
  });

  it('RUN-1 errors of MySQL and MariaDB that quote only names keep them', () => {
    for (const errno of [1044, 1045, 1048, 1049, 1114, 1130, 1364, 1698, 3819, 4025])
      expect(textOf(fromDatabase(errno, "'name' failed\nZhang")), String(errno)).to.equal("'name' failed");
  });

  // An identifier has up to 60 characters: letters, digits and `_.:-`.
  it('RUN-1 a name or code that is not an identifier is left out, and so is the content of a thrown object', () => {
    const error = Object.assign(new Error('no'), {
      name: 'Zhang San',
      code: 'x'.repeat(61),
      errno: 'Zhang',
      sqlState: 'Zhang San',
    });
    expect(reportError(error)).to.have.all.keys('type', 'message', 'stack').and.include({ type: 'Error' });
    expect(textOf(['Zhang'])).to.equal('[object Array]');
  });

  it('RUN-1 a report has up to 1,000 characters of the message, 20 frames and four causes', () => {
    const error = new AggregateError([], 'x'.repeat(1_000));
    error.errors.push(error);
    error.stack = '    at x.ts:1:2\n'.repeat(21);
    const { message, stack, cause } = reportError(error);
    expect(message).to.equal(error.message);
    expect(stack.split('\n')).to.have.length(1 + 20);
    expect(cause?.cause?.cause?.cause).to.have.all.keys('type', 'message', 'stack');
  });

  it('RUN-1 members of an error that contain free text or objects are left out', () => {
    for (const value of ['of Zhang', 'Zhang'.padEnd(61, 'g'), { name: 'Zhang' }]) {
      const error = Object.assign(new Error('failed'), {
        name: value,
        code: value,
        errno: value,
        sqlState: value,
        stack: 'Error: lives\n  at Zhang street',
      });
      expect(reportError(error)).to.deep.equal({ type: 'Error', message: 'failed', stack: 'Error: failed' });
    }
  });

  it('RUN-1 values are also removed from combined errors, from several lines, and with the statement', () => {
    for (const error of [
      new AggregateError([new Error("not 'Zhang'")]),
      thrownBy(() => BigInt('Zhang\nWei')),
      new Error('[DecimalError] Invalid argument: Zhang\nWei'),
      new Error('Wrong type. Received Zhang\nWei'),
      new Error("Cannot read properties of undefined (reading 'Zhang Wei')"),
      fromDatabase(1054, 'Unknown column\nZhang'),
      new Error('REDISS://:Zhang@host'),
    ])
      expect(JSON.stringify(reportError(error))).to.not.include('Zhang');
  });
});
