/** `rooftally test-webhooks`: sends a test message to each configured webhook and shows the receivers' answers. */
import { Command } from 'commander';
import { readMessageConfig } from '../../../config/config.ts';
import { deliverTest } from '../../actions/messages/deliver.ts';
import { Failure } from '../../errors/errors.ts';
import { reportFailed, reportPassed } from '../output/check-result.ts';
import { say } from '../output/say.ts';

export function testWebhooksCommand(): Command {
  return new Command('test-webhooks')
    .description(
      say({
        en: 'Send a test message to the webhooks of ROOFTALLY_WEBHOOKS and show the answers. Exit code 1: a message was not delivered',
        zh: '向 ROOFTALLY_WEBHOOKS 中的 Webhook 发送测试消息并显示应答。退出码 1：有消息未送达',
      }),
    )
    .argument('[names...]', say({ en: 'only the webhooks of these names', zh: '仅限这些名称的 Webhook' }))
    .action(async (names: readonly string[]) => {
      const config = readMessageConfig();
      for (const webhook of chooseWebhooks(config.webhooks, names)) {
        const { outcome, answer } = await deliverTest(webhook, config);
        // Both print a line. `reportFailed` also sets the exit code to 1.
        const report = outcome === 'delivered' ? reportPassed : reportFailed;
        report(`${webhook.name} (${webhook.kind})`, answer);
      }
    });
}

/** Returns the webhooks with these names, or all if no name is given. */
function chooseWebhooks<T extends { readonly name: string }>(
  webhooks: readonly T[],
  names: readonly string[],
): readonly T[] {
  if (webhooks.length === 0)
    throw new Failure('NO_WEBHOOK', {
      en: 'Set ROOFTALLY_WEBHOOKS, as in finance=dingtalk:https://…',
      zh: '请设置 ROOFTALLY_WEBHOOKS，例如 finance=dingtalk:https://…',
    });
  const unknown = names.filter((name) => !webhooks.some((webhook) => webhook.name === name));
  if (unknown.length > 0)
    throw new Failure('NO_WEBHOOK', {
      en: `ROOFTALLY_WEBHOOKS has no "${unknown.join('", "')}"; it has ${webhooks.map(({ name }) => name).join(', ')}`,
      zh: `ROOFTALLY_WEBHOOKS 中没有 "${unknown.join('", "')}"；已有：${webhooks.map(({ name }) => name).join('、')}`,
    });
  return names.length === 0 ? webhooks : webhooks.filter(({ name }) => names.includes(name));
}
