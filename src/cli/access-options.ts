/** The options that `rooftally users` and `rooftally tokens` share. `--data` and `--reason` apply to all their commands. */

import { Argument, type Command, InvalidArgumentError, Option } from 'commander';
import { isBlank } from '../domain/blank-text.ts';
import { REASON_LENGTH_MAX } from '../domain/text-lengths.ts';
import { USER_ROLES, type UserRole } from '../domain/users/user-role.ts';
import type { Store } from '../store/store.ts';
import type { DataOptions } from './data-folder.ts';
import { chooseDatabase, withStore } from './database.ts';
import { say } from './output/say.ts';

export function withDatabase<T>(command: Command, work: (store: Store) => Promise<T>): Promise<T> {
  return withStore(chooseDatabase(command.optsWithGlobals<DataOptions>()), work);
}

export function parseRoles(text: string): UserRole[] {
  const given = text.split(',').map((role) => role.trim());
  const unknown = given.filter((role) => !USER_ROLES.includes(role as UserRole));
  if (unknown.length === 0) return given as UserRole[];
  throw new InvalidArgumentError(
    say({ en: `The roles are ${USER_ROLES.join(', ')}.`, zh: `可用角色：${USER_ROLES.join(', ')}。` }),
  );
}

export function rolesOption(byDefault: UserRole): Option {
  const roles = USER_ROLES.join(', ');
  return new Option(
    '--roles <roles>',
    say({ en: `separated by commas: ${roles}`, zh: `以逗号分隔：${roles}` }),
  )
    .argParser(parseRoles)
    .default([byDefault]);
}

/** @param hint says where the number is listed */
export function numberArgument(hint: string): Argument {
  return new Argument('<number>', hint).argParser((text) => {
    if (/^[1-9]\d{0,18}$/.test(text)) return text;
    throw new InvalidArgumentError(hint);
  });
}

export function reasonOption(): Option {
  return new Option(
    '--reason <reason>',
    say({ en: 'reason for the audit log', zh: '原因（记入操作记录）' }),
  ).argParser(parseReason);
}

/** The audit log shows the same actor for all changes that these commands make. */
export function authorOf(command: Command): { actor: string; reason: string | null } {
  return { actor: 'command-line', reason: command.optsWithGlobals<{ reason?: string }>().reason ?? null };
}

function parseReason(text: string): string {
  if (!isBlank(text) && text.length <= REASON_LENGTH_MAX) return text.trim();
  throw new InvalidArgumentError(
    say({
      en: `A reason has 1 to ${REASON_LENGTH_MAX} characters.`,
      zh: `原因为 1 至 ${REASON_LENGTH_MAX} 个字符。`,
    }),
  );
}
