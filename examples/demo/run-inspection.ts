/** The demo's last scene: all rules of the inspection check the data that the demo has written (INV-1). */
import type { Text } from '../../src/domain/text.ts';
import type { DemoContext } from './demo-context.ts';
import { ADMIN_API } from './payment-api.ts';

interface InspectionReply {
  readonly verdict: string;
  readonly results: readonly {
    readonly code: string;
    readonly outcome: string;
    readonly findingCount: number;
    readonly rule: { readonly title: string };
  }[];
}

/** @returns a sentence for each rule that found something or could not be checked */
export async function runInspection({ world, say }: DemoContext): Promise<Text[]> {
  const { verdict, results } = await world.admin.post<InspectionReply>(`${ADMIN_API}/inspections`);
  say({
    en: `\nConsistency check (the same as \`rooftally verify\`): ${results.length} rules, ${verdict}.`,
    zh: `\n巡检（与 \`rooftally verify\` 相同）：${results.length} 条规则，${verdict}。`,
  });
  return results
    .filter(({ outcome }) => outcome !== 'OK')
    .map(({ code, outcome, findingCount, rule }) => {
      const isBroken = outcome === 'BROKEN';
      return {
        en: `consistency check, ${code} (${rule.title}): ${isBroken ? 'could not be checked' : `${findingCount} found`}`,
        zh: `巡检 ${code}（${rule.title}）：${isBroken ? '无法检查' : `${findingCount} 项发现`}`,
      };
    });
}
