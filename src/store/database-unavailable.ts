/**
 * Tells whether an error is a temporary problem of the database: it cannot be reached, or it is read-only, full,
 * overloaded or stopping. The statement itself was correct, and may succeed later.
 *
 * Errors of the server are recognised by their number, which MikroORM copies from the driver's error. The name in
 * `code` is missing for numbers that the driver does not know, and `fatal` is set only for broken connections.
 */
import { ConnectionException } from '@mikro-orm/mysql';
import { errorAndCauses } from '../errors/causes.ts';

/** Connection errors of the driver and the operating system. */
const CONNECTION_CODES: ReadonlySet<string> = new Set([
  'ECONNREFUSED',
  'ECONNRESET',
  'EPIPE',
  'ETIMEDOUT',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'EADDRNOTAVAIL',
  'EMFILE',
  'ENFILE',
  'ENOTFOUND',
  'EAI_AGAIN',
  'ENOENT',
  'PROTOCOL_CONNECTION_LOST',
  'PROTOCOL_SEQUENCE_TIMEOUT',
]);

/**
 * MySQL's regular error numbers begin here. Lower numbers are the server's problems with files and memory, so they all
 * count as temporary. For example, 3 is "Error writing file (OS errno 28 - No space left on device)".
 */
const SERVER_ERRNO_MIN = 1000;

/** 1290 by an option of the server, 1792 by the session, 1836 and 1874 by mode, 3989 this database alone. */
const READ_ONLY_ERRNOS: ReadonlySet<number> = new Set([1036, 1290, 1792, 1836, 1874, 3989]);
/** 1040 too many connections, 1203 too many of this user, 1226 more than the user's limits. */
const SERVER_FULL_ERRNOS: ReadonlySet<number> = new Set([1040, 1203, 1226]);

const TEMPORARY_ERRNOS: ReadonlySet<number> = new Set([
  // Disk and files: 1021 disk full, 1114 table full, 1026 write error, 1030 error of the storage engine.
  1004, 1014, 1015, 1016, 1021, 1023, 1024, 1026, 1028, 1030, 1114, 1180, 1598, 1878, 3019, 3675,
  // Memory, threads and locks: 1206 means that the lock table is full.
  1037, 1038, 1041, 1135, 1206, 1637, 3015, 3170,
  // Group replication: a group without a majority, or one that changes its primary. `Store` has sorted out
  // the transactions that got 3100 for their size.
  3100, 3781, 3782,
  // Answers of a proxy that cannot reach its server, or has lost it; 9001 is ProxySQL's own.
  2002, 2003, 2005, 2006, 2013, 9001,
  // Connections: 1129 means that the host is blocked.
  1042, 1043, 1129, 1158, 1159, 1160, 1161, 4031,
  // Stopping, not started yet, or ended by an administrator or a time limit; 1047 is a Galera node that is not
  // synchronised.
  1047,
  1053, 1077, 1079, 1152, 1184, 1317, 1927, 1969, 3024, 3032, 3168, 3169,
  // Access that was revoked or changed while the process was running.
  1044, 1045, 1130, 1142, 1143, 1227, 1698, 1820, 1862, 3118, 3159,
]);

/** Also true if one of the error's causes is such a problem. */
export function isDatabaseUnavailable(thrown: unknown): boolean {
  return errorAndCauses(thrown).some(
    (error) => error instanceof ConnectionException || isTemporary(error) || isConnectionLost(error),
  );
}

function isTemporary(error: Error): boolean {
  // Errors of the operating system have negative numbers; those of the server come with a SQL state.
  if (!('errno' in error) || typeof error.errno !== 'number' || !('sqlState' in error)) return false;
  const { errno } = error;
  return (
    (errno > 0 && errno < SERVER_ERRNO_MIN) ||
    [TEMPORARY_ERRNOS, READ_ONLY_ERRNOS, SERVER_FULL_ERRNOS].some((errnos) => errnos.has(errno))
  );
}

export function isReadOnlyRefusal(error: unknown): boolean {
  return hasErrno(error, READ_ONLY_ERRNOS);
}

/** Whether the server has refused a new connection, because it has none free for this user. */
export function isServerFull(error: unknown): boolean {
  return hasErrno(error, SERVER_FULL_ERRNOS);
}

function hasErrno(error: unknown, errnos: ReadonlySet<unknown>): boolean {
  return error instanceof Error && 'errno' in error && errnos.has(error.errno);
}

function isConnectionLost(error: Error): boolean {
  if ('code' in error && 'fatal' in error && CONNECTION_CODES.has(String(error.code))) return true;
  return /closed state|Connection lost|pool is closed/i.test(error.message);
}
