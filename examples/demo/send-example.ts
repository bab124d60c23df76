/** Pushes a file of the example as its partner would. Each run uses a new idempotency key. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ApiClient } from '../../src/cli/client/api-client.ts';
import type { PushReply } from '../../src/cli/client/push-report.ts';
import { sendPush } from '../../src/cli/client/send-push.ts';
import type { WatchedPush } from '../../src/cli/client/watch-pushes.ts';
import { moneyText, sumOf } from '../../src/domain/money.ts';
import type { Share } from '../../src/domain/pushes/funnel.ts';
import type { ExpectedPush } from './expectation.ts';
import { EXAMPLES_FOLDER } from './seeds.ts';
import type { World } from './world.ts';

export interface SentPush extends WatchedPush {
  readonly expected: ExpectedPush;
  readonly reply: PushReply;
  /** Number of rows and sum of the rents in the file itself. */
  readonly fileTotals: Share;
}

const LABEL_SUFFIXES = { main: '', correction: ' corr.', late: ' late' };

export async function sendExample(world: World, expected: ExpectedPush): Promise<SentPush> {
  const file = join(EXAMPLES_FOLDER, 'pushes', expected.file);
  const partner = world.example.partners.find(({ orgCode }) => orgCode === expected.orgCode)!;
  const client = new ApiClient(world.url, partner.demoKey);
  const reply = await sendPush(client, file, `demo-${randomUUID()}`);
  return {
    label: expected.orgCode + LABEL_SUFFIXES[expected.kind],
    client,
    pushId: reply.pushId,
    expected,
    reply,
    fileTotals: totalsOf(file),
  };
}

const AMOUNT = /^[0-9]{1,16}(\.[0-9]{1,2})?$/;

/** A rent that is not a valid amount counts as 0 (DEC-17). */
function totalsOf(file: string): Share {
  const { stations } = JSON.parse(readFileSync(file, 'utf8')) as {
    stations: { bills: { rent: string }[] }[];
  };
  const rents = stations.flatMap(({ bills }) => bills.map(({ rent }) => rent));
  return { rows: rents.length, amount: moneyText(sumOf(rents.filter((rent) => AMOUNT.test(rent)))) };
}
