/**
 * `rooftally verify`: checks the consistency of the database with the rules of the inspection. It only reads. The
 * outcome of a rule is `OK`, `FINDINGS` (some rows violate it) or `BROKEN` (the check itself failed). The exit code is
 * 0 only if all outcomes are `OK`.
 */
import { Command } from 'commander';
import { rules } from '../../actions/inspection/all.ts';
import { runRules } from '../../actions/inspection/run-rules.ts';
import { grouped } from '../../domain/decimal-text.ts';
import type { FindingSubject } from '../../domain/inspection/finding-subject.ts';
import { type Finding, isClean, type RuleResult, type RuleText } from '../../domain/inspection/inspection.ts';
import type { Text } from '../../domain/text.ts';
import { nameFindings } from '../../store/inspection/finding-subjects.ts';
import { type DataOptions, dataOption } from '../data-folder.ts';
import { chooseDatabase, withStore } from '../database.ts';
import { type JsonOptions, jsonOption } from '../output/json-option.ts';
import { print, printJson } from '../output/print.ts';
import { say } from '../output/say.ts';
import { table } from '../output/table.ts';

/** Findings that are printed for each rule. `--json` prints more. */
const FINDINGS_PRINTED_MAX = 5;

export function verifyCommand(): Command {
  return new Command('verify')
    .description(
      say({
        en: 'Check the consistency of the database (DATABASE_URL, or the running Rooftally or demo). Exit code 1: problems were found, or a check failed',
        zh: '检查数据库的一致性（DATABASE_URL 或正在运行的 Rooftally、演示环境）。退出码 1：发现问题，或有检查无法完成',
      }),
    )
    .addOption(jsonOption())
    .addOption(dataOption())
    .action(async ({ json, ...options }: DataOptions & JsonOptions) => {
      const results = await inspectDatabase(options);
      if (json === true) printJson(jsonOf(results));
      else for (const line of verifyText(rules, results)) print(line);
      if (!isClean(results)) process.exitCode = 1;
    });
}

type ShownFinding = Finding & { readonly subject?: FindingSubject };
type ShownResult = Omit<RuleResult, 'findings'> & { readonly findings: readonly ShownFinding[] };

function inspectDatabase(options: DataOptions): Promise<readonly ShownResult[]> {
  return withStore(chooseDatabase(options), async (store) => {
    const named: ShownResult[] = [];
    for (const result of await runRules(store, rules)) {
      // A damaged table must not hide the findings, so they are then shown without names.
      const findings = await nameFindings(store, result.findings).catch(() => result.findings);
      named.push({ ...result, findings });
    }
    return named;
  });
}

/** Returns a line for each rule, then the findings of each rule, and the verdict at the end. */
export function verifyText(ruleTexts: readonly RuleText[], results: readonly ShownResult[]): string[] {
  const ruleByCode = new Map(ruleTexts.map((rule) => [rule.code, rule]));
  const rows = results.map((result) => [
    outcomeText(result),
    result.code,
    sayIfKnown(ruleByCode.get(result.code)?.title),
  ]);
  const details = results.flatMap((result) => describeResult(ruleByCode.get(result.code), result));
  // Only the column of the codes has a title.
  const head = ['', say({ en: 'rule', zh: '规则' }), ''];
  return [...table(head, rows), ...details, '', verdict(results)];
}

function outcomeText({ outcome, findingCount }: RuleResult): string {
  if (outcome !== 'FINDINGS') return outcome;
  return say({
    en: `${grouped(findingCount)} finding${findingCount === 1 ? '' : 's'}`,
    zh: `${grouped(findingCount)} 项发现`,
  });
}

const sayIfKnown = (text: Text | undefined) => (text === undefined ? '' : say(text));

function describeResult(
  rule: RuleText | undefined,
  { code, outcome, error, findings, findingCount }: ShownResult,
): string[] {
  if (outcome === 'OK') return [];
  const head = ['', `${code}: ${sayIfKnown(rule?.looksFor)}`];
  if (outcome === 'BROKEN')
    return [...head, say({ en: `  the check failed: ${error}`, zh: `  检查失败：${error}` })];
  const shown = findings.slice(0, FINDINGS_PRINTED_MAX);
  const lines = shown.flatMap(describeFinding);
  const more = findingCount - shown.length;
  return [
    ...head,
    ...lines,
    ...(more > 0 ? [say({ en: `  and ${grouped(more)} more`, zh: `  另有 ${grouped(more)} 项` })] : []),
    say({ en: '  what to do: ', zh: '  怎么办：' }) + sayIfKnown(rule?.whatToDo),
  ];
}

/** Household, month and amount come first. The line below is for an engineer. */
function describeFinding({ subject, targetType, targetId, detail }: ShownFinding): string[] {
  const record = `${targetType} ${targetId} ${JSON.stringify(detail)}`;
  const { householdName, partnerName, partnerStationNo, billYearMonth, amount, orderNo } = subject ?? {};
  const names = [
    householdName,
    partnerName,
    partnerStationNo,
    billYearMonth,
    amount && `¥${amount}`,
    orderNo,
  ];
  const named = names.filter((name) => name).join(' · ');
  return named === '' ? [`  ${record}`] : [`  ${named}`, `    ${record}`];
}

function verdict(results: readonly RuleResult[]): string {
  const withFindings = results.filter((result) => result.outcome === 'FINDINGS').length;
  const broken = results.filter((result) => result.outcome === 'BROKEN').length;
  if (isClean(results))
    return say({
      en: `VERIFIED: ${results.length} rules, no findings`,
      zh: `VERIFIED：${results.length} 条规则，没有发现问题`,
    });
  return say({
    en: `NOT VERIFIED: ${results.length} rules, ${withFindings} with findings, ${broken} that could not be checked`,
    zh: `NOT VERIFIED：${results.length} 条规则，${withFindings} 条有发现，${broken} 条无法检查`,
  });
}

function jsonOf(results: readonly RuleResult[]) {
  return { verdict: isClean(results) ? 'VERIFIED' : 'NOT_VERIFIED', results };
}
