/** `rooftally pause` and `rooftally resume`: for a partner at all stages, or a stage for all partners (ENG-14). */
import { Command, Option } from 'commander';
import { STAGES, type StageName } from '../../domain/tasks/stage.ts';
import { Failure } from '../../errors/errors.ts';
import { type AdminOptions, adminClient, withAdminOptions } from '../client/choose-client.ts';
import { getPartner, PARTNERS_PATH } from '../client/read-partners.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';

const TEXTS = {
  pause: {
    description: {
      en: 'Pause a partner or a stage. Pushes are still accepted, and their tasks wait',
      zh: '暂停合作方或处理阶段。报送仍会被接收，其任务等待恢复',
    },
    done: { en: 'paused: ', zh: '已暂停：' },
  },
  resume: {
    description: { en: 'Resume a partner or a stage', zh: '恢复合作方或处理阶段' },
    done: { en: 'resumed: ', zh: '已恢复：' },
  },
};
type Verb = keyof typeof TEXTS;

interface PauseOptions extends AdminOptions {
  readonly partner?: string;
  readonly stage?: StageName;
  readonly reason?: string;
}

export function pauseCommand(verb: Verb): Command {
  const command = new Command(verb)
    .description(say(TEXTS[verb].description))
    .option('--partner <partner>', say({ en: 'its code or id', zh: '机构代码或编号' }))
    .addOption(new Option('--stage <stage>').choices(STAGES).conflicts('partner'))
    .option('--reason <reason>', say({ en: 'reason for the audit log', zh: '原因（记入操作记录）' }));
  return withAdminOptions(command).action((options: PauseOptions) => changePause(verb, options));
}

async function changePause(verb: Verb, { partner, stage, reason, ...options }: PauseOptions): Promise<void> {
  const name = partner ?? stage;
  if (name === undefined)
    throw new Failure('NO_TARGET', {
      en: 'Name a partner with --partner, or a stage with --stage',
      zh: '请用 --partner 指定合作方，或用 --stage 指定处理阶段',
    });
  const client = adminClient(options);
  const path =
    partner === undefined
      ? `/admin/api/v1/stages/${stage}`
      : `${PARTNERS_PATH}/${(await getPartner(client, partner)).partnerOrgId}`;
  await client.post(`${path}/${verb}`, { reason });
  print(say(TEXTS[verb].done) + name);
}
