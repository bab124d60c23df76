/** Runs the rules of the inspection at the end of a test (INV-1). */

import { rules } from '../../../src/actions/inspection/all.ts';
import { runRules } from '../../../src/actions/inspection/run-rules.ts';
import type { RuleResult } from '../../../src/domain/inspection/inspection.ts';
import type { Store } from '../../../src/store/store.ts';

const SHOWN_MAX = 20;

/**
 * Fails if a rule could not be checked, or if it found something and is not in `expectedRuleCodes`.
 * @throws Error with the findings
 */
export async function assertNoFindings(
  store: Store,
  expectedRuleCodes: readonly string[] = [],
): Promise<void> {
  const faults = (await runRules(store, rules))
    .filter(({ code, outcome }) => outcome === 'BROKEN' || !expectedRuleCodes.includes(code))
    .flatMap(faultsOf);
  if (faults.length > 0)
    throw new Error(`the database is not as the rules say:\n${faults.slice(0, SHOWN_MAX).join('\n')}`);
}

/** The outcome `BROKEN` means that the rule itself failed, not that the data violates it. */
function faultsOf({ code, outcome, error, findings }: RuleResult): string[] {
  if (outcome === 'BROKEN') return [`${code} is broken: ${error}`];
  return findings.map(
    (finding) => `${code}: ${finding.targetType} ${finding.targetId} ${JSON.stringify(finding.detail)}`,
  );
}
