/** `rooftally push <file>`: sends a file as a partner does, and shows the receipts. */
import { randomUUID } from 'node:crypto';
import { Command } from 'commander';
import { type PartnerOptions, partnerClient, withPartnerOptions } from '../client/choose-client.ts';
import { requireFile, sendPush } from '../client/send-push.ts';
import { print } from '../output/print.ts';
import { receiptText } from '../output/receipt-text.ts';
import { say } from '../output/say.ts';
import { watchToTheEnd } from './watch.ts';

interface PushOptions extends PartnerOptions {
  /** The value of the header `Idempotency-Key`. */
  readonly identity?: string;
  readonly watch?: boolean;
}

export function pushCommand(): Command {
  const command = new Command('push')
    .description(
      say({
        en: 'Send a file of bills (.json, .ndjson, .csv, .xlsx, .xls, also .gz). Uses the running demo unless --url is given',
        zh: '报送账单文件（.json、.ndjson、.csv、.xlsx、.xls，也可为 .gz）。未指定 --url 时使用正在运行的演示环境',
      }),
    )
    .argument('<file>');
  return withPartnerOptions(command)
    .option(
      '--identity <key>',
      say({
        en: 'Idempotency-Key; use the same key to send a push again (default: a new key)',
        zh: 'Idempotency-Key；重发同一报送时使用相同的值（默认：新值）',
      }),
    )
    .option(
      '--watch',
      say({ en: 'show the progress until the push is complete', zh: '显示进度，直到报送处理完成' }),
    )
    .action(push);
}

async function push(file: string, options: PushOptions): Promise<void> {
  requireFile(file);
  // If no key or partner is given, the name of an example file selects its demo partner.
  const client = partnerClient(options, file);
  const reply = await sendPush(client, file, options.identity ?? `cli-${randomUUID()}`);
  for (const line of receiptText(reply)) print(line);
  // REJECTED means that every bill was refused, so there is nothing to watch.
  if (reply.code === 'REJECTED') process.exitCode = 1;
  else if (options.watch === true) await watchToTheEnd(client, reply);
}
