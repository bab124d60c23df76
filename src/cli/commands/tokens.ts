/** `rooftally tokens`: manages API tokens. Its new tokens belong to no person (USR-22). It needs the database, but no token. */

import { Command, InvalidArgumentError } from 'commander';
import { createProgramToken, revokeProgramToken } from '../../actions/users/program-tokens.ts';
import { PROGRAM_NAME_RULE, readProgramName, stateOfToken } from '../../domain/users/program-token.ts';
import { actorOfToken } from '../../domain/users/user-name.ts';
import type { UserRole } from '../../domain/users/user-role.ts';
import { PROGRAM_TOKEN_STATE_WORDS } from '../../domain/users/user-words.ts';
import { isoInstant } from '../../store/instant.ts';
import { listProgramTokens, type ProgramTokenRow } from '../../store/users/program-tokens.ts';
import { authorOf, numberArgument, reasonOption, rolesOption, withDatabase } from '../access-options.ts';
import { dataOption } from '../data-folder.ts';
import { type JsonOptions, jsonOption } from '../output/json-option.ts';
import { print, printError, printJson } from '../output/print.ts';
import { say } from '../output/say.ts';
import { table } from '../output/table.ts';

/** Only the newest tokens are listed. */
const FIRST_PAGE = { beforeId: null, limit: 1_000 };

export function tokensCommand(): Command {
  return new Command('tokens')
    .description(
      say({
        en: 'Manage the tokens of API clients (DATABASE_URL, or the running Rooftally or demo)',
        zh: '管理程序令牌（DATABASE_URL 或正在运行的 Rooftally、演示环境）',
      }),
    )
    .addOption(dataOption())
    .addOption(reasonOption())
    .addCommand(createCommand())
    .addCommand(listCommand())
    .addCommand(revokeCommand());
}

function createCommand(): Command {
  return new Command('create')
    .description(
      say({
        en: 'Create and print a token that belongs to no person. It can approve another party’s payment order, but gives no other second approval',
        zh: '创建并输出不属于任何人的令牌。它可以审核他方提交的付款单，但不能进行其他复核',
      }),
    )
    .argument('<name>', say({ en: 'the name of the API client', zh: '程序的名称' }), parseName)
    .addOption(rolesOption('clerk'))
    .addOption(jsonOption())
    .action(async (name: string, { roles, json }: JsonOptions & { roles: UserRole[] }, command: Command) => {
      const { created, token } = await withDatabase(command, (store) =>
        createProgramToken(store, { name, roles, userId: null }, authorOf(command)),
      );
      if (json) return printJson({ ...viewOf(created), token });
      // Standard output has only the token, so that a script can capture it.
      print(token);
      const [actor, given] = [actorOfToken(created), created.roles.join(', ')];
      printError(
        say({
          en: `Created token ${created.id}, ${actor}, as ${given}. It is shown only this once.`,
          zh: `已创建令牌 ${created.id}（${actor}），角色：${given}。令牌只显示这一次。`,
        }),
      );
    });
}

function listCommand(): Command {
  return new Command('list')
    .description(
      say({ en: 'List the tokens, also those from the console', zh: '列出令牌，包括在控制台创建的' }),
    )
    .addOption(jsonOption())
    .action(async ({ json }: JsonOptions, command: Command) => {
      const tokens = (await withDatabase(command, (store) => listProgramTokens(store, FIRST_PAGE))).map(
        viewOf,
      );
      if (json) return printJson({ items: tokens });
      const head = say({ en: 'number,name,roles,state,created', zh: '编号,名称,角色,状态,创建时间' }).split(
        ',',
      );
      const rows = tokens.map(({ id, actor, roles, state, createTime }) => [
        id,
        actor,
        roles.join(', '),
        say(PROGRAM_TOKEN_STATE_WORDS[state]),
        `${createTime.slice(0, 'YYYY-MM-DDThh:mm'.length).replace('T', ' ')} UTC`,
      ]);
      for (const line of table(head, rows)) print(line);
    });
}

/** It takes a number, because a token and its replacement have the same name. */
function revokeCommand(): Command {
  const hint = say({ en: 'The number is in "tokens list".', zh: '编号见 "tokens list"。' });
  return new Command('revoke')
    .description(say({ en: 'Revoke a token at once', zh: '立即吊销令牌' }))
    .addArgument(numberArgument(hint))
    .action(async (id: string, _options, command: Command) => {
      const actor = actorOfToken(
        await withDatabase(command, (store) => revokeProgramToken(store, id, authorOf(command))),
      );
      print(say({ en: `Token ${id}, ${actor}, is revoked`, zh: `令牌 ${id}（${actor}）已吊销` }));
    });
}

function viewOf(token: ProgramTokenRow) {
  const { id, name, roles, createdBy } = token;
  const createTime = isoInstant(token.createTime);
  return { id, name, actor: actorOfToken(token), roles, createdBy, state: stateOfToken(token), createTime };
}

function parseName(typed: string): string {
  const name = readProgramName(typed);
  if (name !== null) return name;
  throw new InvalidArgumentError(
    say({ en: `The name ${PROGRAM_NAME_RULE.en}.`, zh: `名称${PROGRAM_NAME_RULE.zh}。` }),
  );
}
