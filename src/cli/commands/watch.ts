/** `rooftally watch [pushId]`: shows the progress of a push until it is complete, then what became of its bills. */
import { Command, InvalidArgumentError } from 'commander';
import type { ApiClient } from '../client/api-client.ts';
import {
  findLatestPush,
  findNamedPush,
  type PartnerOptions,
  type PushNames,
  withPartnerOptions,
} from '../client/choose-client.ts';
import { readNotes } from '../client/read-notes.ts';
import { areAllComplete, watchPushes } from '../client/watch-pushes.ts';
import { actorLines, outcomeLine } from '../output/actor-lines.ts';
import { exceptionsText } from '../output/coverage-text.ts';
import { type JsonOptions, jsonOption } from '../output/json-option.ts';
import { LiveLines } from '../output/live-lines.ts';
import { print, printJson } from '../output/print.ts';
import { say } from '../output/say.ts';
import { waitingLines } from '../output/waiting-lines.ts';

const DEADLINE_DEFAULT_S = 600;

interface WatchOptions extends PartnerOptions, JsonOptions {
  /** In seconds. */
  readonly deadline: number;
}

export function watchCommand(): Command {
  const command = new Command('watch')
    .description(
      say({
        en: 'Show the progress of a push until it is complete. Uses the running demo unless --url is given',
        zh: '显示报送的处理进度，直到完成。未指定 --url 时使用正在运行的演示环境',
      }),
    )
    .argument(
      '[pushId]',
      say({ en: 'its number or id; default: the latest push', zh: '报送的序号或编号；默认：最近的报送' }),
    );
  return withPartnerOptions(command)
    .option(
      '--deadline <seconds>',
      say({ en: 'stop waiting after this time', zh: '最长等待时间（秒）' }),
      parseSeconds,
      DEADLINE_DEFAULT_S,
    )
    .addOption(jsonOption())
    .action(async (givenPushId: string | undefined, options: WatchOptions) => {
      const { client, ...push } =
        givenPushId === undefined ? await findLatestPush(options) : await findNamedPush(options, givenPushId);
      if (!options.json) print(labelOf(push));
      await watchToTheEnd(client, push, options);
    });
}

function parseSeconds(text: string): number {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text);
  throw new InvalidArgumentError(
    say({ en: 'It must be a number of seconds, such as 600.', zh: '必须是秒数，例如 600。' }),
  );
}

function labelOf({ pushId, pushNo = pushId }: PushNames): string {
  return say({ en: `push ${pushNo}`, zh: `报送 ${pushNo}` });
}

/** Prints the actors, the exceptions and the outcome. */
export async function watchToTheEnd(
  client: ApiClient,
  names: PushNames,
  { deadline, json }: WatchOptions = { deadline: DEADLINE_DEFAULT_S },
): Promise<void> {
  const push = { label: labelOf(names), client, pushId: names.pushId };
  const lines = new LiveLines(json ? { write: () => {} } : process.stdout);
  const [report] = await watchPushes({
    pushes: [push],
    until: areAllComplete,
    what: say({ en: 'the push to complete', zh: '报送处理完成' }),
    deadlineMs: deadline * 1000,
    lines,
    draw: (columns) =>
      columns.flatMap(({ report }) => [...actorLines(report), ...waitingLines(report, lines.isLive)]),
  });
  // The notes say why bills were refused, failed, skipped or replaced. They are not the notes that users write.
  const notes = await readNotes(push, report!);
  if (json) return printJson({ ...report, notes });
  for (const line of exceptionsText(report!, notes)) print(line);
  print(outcomeLine(report!));
}
