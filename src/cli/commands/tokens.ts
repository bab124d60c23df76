/** `rooftally tokens`: manages API tokens. Its new tokens belong to no person (USR-22). It needs the database, but no token. */

import { Command, InvalidArgumentError, Option } from 'commander';
import { createProgramToken, revokeProgramToken } from '../../actions/users/program-tokens.ts';
import { DUTIES, type Duty } from '../../domain/users/duty.ts';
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

interface CreateOptions extends JsonOptions {
  readonly roles: UserRole[];
  readonly duty?: Duty;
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
    .addOption(dutyOption())
    .addOption(jsonOption())
    .action(async (name: string, { roles, duty, json }: CreateOptions, command: Command) => {
      const rights = duty === undefined ? { roles } : { duty };
      const { created, token } = await withDatabase(command, (store) =>
        createProgramToken(store, { name, userId: null, ...rights }, authorOf(command)),
      );
      if (json) return printJson({ ...viewOf(created), token });
      // Standard output has only the token, so that a script can capture it.
      print(token);
      const [actor, given] = [actorOfToken(created), created.roles.join(', ')];
      const granted =
        duty === undefined
          ? { en: `as ${given}`, zh: `角色：${given}` }
          : { en: `limited to the duty ${duty}`, zh: `职责：${duty}` };
      printError(
        say({
          en: `Created token ${created.id}, ${actor}, ${granted.en}. It is shown only this once.`,
          zh: `已创建令牌 ${created.id}（${actor}），${granted.zh}。令牌只显示这一次。`,
        }),
      );
    });
}

function dutyOption(): Option {
  const about = say({
    en: 'limit the token to one duty, instead of roles',
    zh: '不授予角色，将令牌限定于一项职责',
  });
  return new Option('--duty <duty>', about).choices(DUTIES).conflicts('roles');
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
      const head = say({
        en: 'number,name,roles,duty,state,created',
        zh: '编号,名称,角色,职责,状态,创建时间',
      }).split(',');
      const rows = tokens.map(({ id, actor, roles, duty, state, createTime }) => [
        id,
        actor,
        roles.join(', '),
        duty ?? '',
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
  const { id, name, roles, duty, createdBy } = token;
  const createTime = isoInstant(token.createTime);
  return {
    id,
    name,
    actor: actorOfToken(token),
    roles,
    duty,
    createdBy,
    state: stateOfToken(token),
    createTime,
  };
}

function parseName(typed: string): string {
  const name = readProgramName(typed);
  if (name !== null) return name;
  throw new InvalidArgumentError(
    say({ en: `The name ${PROGRAM_NAME_RULE.en}.`, zh: `名称${PROGRAM_NAME_RULE.zh}。` }),
  );
}
