/**
 * Prints the coverage of a push: how many of its bills and how much money reached each step, and why others did not.
 */

import type { PushReport } from '../../src/cli/client/push-report.ts';
import { readNotes } from '../../src/cli/client/read-notes.ts';
import { coverageText } from '../../src/cli/output/coverage-text.ts';
import type { DemoContext } from './demo-context.ts';
import type { SentPush } from './send-example.ts';

export async function printCoverage({ say }: DemoContext, push: SentPush, report: PushReport): Promise<void> {
  const { expected } = push;
  const { pushNo } = report;
  say({
    en: `\n${expected.orgCode} ${expected.partnerName}, push ${pushNo} (${expected.file}: ${expected.title.en})`,
    zh: `\n${expected.orgCode} ${expected.partnerName}，报送 ${pushNo}（${expected.file}：${expected.title.zh}）`,
  });
  // These notes are the reasons why rows were refused, failed, skipped or replaced. They are read from the API.
  for (const line of coverageText(report, await readNotes(push, report))) say(`  ${line}`);
}
