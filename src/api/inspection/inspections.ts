/** An inspection, also called a run, checks the data against a list of rules. A finding is one violation of a rule. */

import { z } from 'zod';
import { type Inspector, startInspection } from '../../actions/inspection/inspect-by-hand.ts';
import {
  INSPECTION_SCOPES,
  RULE_OUTCOMES,
  type RuleOutcome,
  type RuleText,
} from '../../domain/inspection/inspection.ts';
import type { Language } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';
import { asOneOf, malformed } from '../../http/query.ts';
import { finishBeforeClose } from '../../http/server.ts';
import type { Db } from '../../store/db.ts';
import { nameFindings } from '../../store/inspection/finding-subjects.ts';
import {
  findInspection,
  findLatestInspection,
  type InspectionRunRow,
  listFindings,
  listInspectionResults,
} from '../../store/inspection/inspections.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { count, id, instant, money, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { type Answer, command, list, show } from '../route.ts';

/** Explains an inspection rule to people. */
const ruleText = z.strictObject({
  title: text,
  looksFor: text,
  why: text,
  whatToDo: text.meta({ description: 'Instructions for an engineer.' }),
  problem: text.meta({ description: 'What is wrong if the rule has a finding.' }),
  advice: text.meta({ description: 'What a user of the console can do.' }),
  isCorrectedByRefresh: z
    .boolean()
    .meta({ description: 'Whether a full refresh of the partner corrects a finding.' }),
});
const runFields = {
  runId: id,
  /** The cause of the inspection: `SCHEDULE`, or `HAND` if it was requested. */
  trigger: text,
  startedTime: instant,
  /** Null: the inspection has not ended. */
  endedTime: instant.nullable(),
  scope: z.enum(INSPECTION_SCOPES).meta({
    description:
      'Which data was checked. A scheduled consistency check covers changed data and earlier findings, and at night also a share of the remaining data.',
  }),
  everythingTime: instant
    .nullable()
    .meta({ description: 'All data has been checked at least once since this time.' }),
  roundPercent: count.nullable().meta({
    description:
      'The share of the rules that have checked all data in the current round of 28 nights. Null unless this is a finished consistency check of changed data.',
  }),
};

const findingSubject = namedSchema(
  'FindingSubject',
  z
    .strictObject({
      partnerName: text.nullable(),
      stationId: id.nullable().meta({ description: 'The id of the station mapping.' }),
      partnerStationNo: text.nullable(),
      householdName: text.nullable(),
      platformStationNo: text.nullable(),
      billYearMonth: text.nullable(),
      amount: money.nullable().meta({ description: 'The amount at stake, or else the rent of the bill.' }),
      orderNo: text.nullable(),
      pushNo: text.nullable(),
      projectCompanyName: text.nullable(),
    })
    .meta({
      description:
        'The objects that the finding concerns, with their current names. Null: the finding concerns no such object.',
    }),
);

const inspection = namedSchema(
  'Inspection',
  z.strictObject({
    ...runFields,
    checkedRules: count.meta({ description: 'How many of the `ruleCount` rules have been checked.' }),
    ruleCount: count,
    /** `VERIFIED`: the outcome of every rule is `OK`. Null: the inspection has not ended. */
    verdict: z.enum(['VERIFIED', 'NOT_VERIFIED']).nullable(),
    results: z.array(
      z.strictObject({
        code: text,
        /** `BROKEN`: the rule could not be checked, and `error` says why. */
        outcome: z.enum(RULE_OUTCOMES),
        findingCount: count,
        tookMs: count,
        error: text.nullable(),
        rule: ruleText,
      }),
    ),
  }),
);

export const inspectNow = command('POST /inspections', {
  id: 'startInspection',
  summary:
    'Run a consistency check now; it does not change any data. With `Prefer: respond-async` the response comes at once (202)',
  role: 'operator',
  publicIn: 'control-plane',
  status: 201,
  needs: 'inspection',
  answer: inspection,
  async run({ store, observer, inspection: inspector }, _body, { operator, language, request, response }) {
    const { begun, ended } = startInspection(store, inspector, operator.name);
    finishBeforeClose(response, ended);
    const isAsync = (request.get('Prefer') ?? '').split(/[,;]\s*/).includes('respond-async');
    // After an early answer, a failure can only be logged.
    if (isAsync) ended.catch((error: unknown) => observer.warn('an inspection by hand', error));
    // `ended` is in the race, because the inspection may fail before it has begun.
    const runId = await (isAsync ? Promise.race([begun, ended]) : ended);
    if (isAsync) response.status(202).set('Preference-Applied', 'respond-async');
    return viewRun(store, inspector, await getRun(store, runId), language);
  },
});

export const showInspection = show('GET /inspections/{runId}', {
  id: 'showInspection',
  summary: 'Show a consistency check with the result of each rule',
  publicIn: 'control-plane',
  needs: 'inspection',
  ids: { runId: noSuchRun },
  answer: inspection,
  read: async ({ store, inspection: inspector }, { path, language }) =>
    viewRun(store, inspector, await getRun(store, path.runId), language),
});

/** Newest first. Each finding comes with the text of its rule, so that the reader knows what to do. */
export const listRunFindings = list('GET /findings', {
  id: 'listFindings',
  summary: 'List the findings of a consistency check',
  publicIn: 'control-plane',
  needs: 'inspection',
  filters: {
    runId: filter.id('Only findings of this consistency check. Default: the latest.'),
    rule: filter.text('Only findings of this rule.'),
    stationSelection: filter.id('Only findings that name the stations of this selection.'),
  },
  pageName: 'Findings',
  // The inspection that the findings belong to. Null: there is none yet.
  extra: { run: z.strictObject(runFields).nullable() },
  item: z.strictObject({
    id,
    runId: id,
    ruleCode: text,
    /** The kind and the id of the record that violates the rule. */
    targetType: text,
    targetId: text,
    detail: z.looseObject({}),
    subject: findingSubject,
    createTime: instant,
    /** Null: this version of Rooftally has no rule with the code. */
    rule: ruleText.nullable(),
  }),
  file: {
    name: { en: 'findings', zh: '巡检发现' },
    columns: [
      column('rule.title', 'Rule', '规则'),
      column('ruleCode', 'Rule code', '规则代码'),
      column('targetType', 'Target', '对象'),
      column('targetId', 'Target id', '对象编号'),
      column('detail', 'Details', '详情'),
      column('rule.whatToDo', 'What to do', '处理办法'),
      'createTime',
      column('subject.partnerName', 'Partner', '合作方'),
      column('subject.partnerStationNo', 'Partner’s station number', '合作方站号'),
      column('subject.householdName', 'Household', '户主姓名'),
      column('subject.billYearMonth', 'Month', '账期'),
      amountColumn('subject.amount', 'Amount', '金额'),
      column('subject.orderNo', 'Payment order', '付款单号'),
    ],
  },
  async read(
    { store, inspection: { rules } },
    { runId, rule: ruleCode, stationSelection },
    { cursor, limit },
    { language },
  ) {
    const texts = new Map(rules.map((rule) => [rule.code, textFields(rule, language)]));
    if (ruleCode !== null && !texts.has(ruleCode)) throw malformed('rule', asOneOf([...texts.keys()]));
    const run = await (runId === null ? findLatestInspection(store) : getRun(store, runId));
    const page = { beforeId: readIdCursor(cursor), limit };
    if (run === null) return { run, items: [], nextCursor: null };
    const { items, nextCursor } = await listFindings(
      store,
      { runId: run.id, ruleCode, stationSelection },
      page,
    );
    return {
      run: runView(run),
      items: (await nameFindings(store, items)).map((finding) => ({
        ...finding,
        createTime: isoInstant(finding.createTime),
        rule: texts.get(finding.ruleCode) ?? null,
      })),
      nextCursor,
    };
  },
});

export const INSPECTION_ROUTES = [inspectNow, showInspection, listRunFindings] as const;

async function getRun(db: Db, runId: string): Promise<InspectionRunRow> {
  const run = await findInspection(db, runId);
  if (run === null) throw noSuchRun(runId);
  return run;
}

async function viewRun(
  db: Db,
  inspector: Inspector,
  run: InspectionRunRow,
  language: Language,
): Promise<Answer<typeof inspection>> {
  const byCode = new Map((await listInspectionResults(db, run.id)).map((result) => [result.code, result]));
  const results = inspector.rules.flatMap((rule) => {
    const result = byCode.get(rule.code);
    return result === undefined ? [] : [{ ...result, rule: textFields(rule, language) }];
  });
  const progress = { checkedRules: run.checkedRules, ruleCount: inspector.rules.length };
  return { ...runView(run), ...progress, verdict: verdictOf(run, results), results };
}

/** Null while the inspection is running. `VERIFIED` means that every rule could be checked and has no findings. */
function verdictOf(run: InspectionRunRow, results: readonly { readonly outcome: RuleOutcome }[]) {
  if (run.endedTime === null) return null;
  return results.every((result) => result.outcome === 'OK') ? 'VERIFIED' : 'NOT_VERIFIED';
}

function runView(run: InspectionRunRow) {
  return {
    runId: run.id,
    trigger: run.trigger,
    startedTime: isoInstant(run.startedTime),
    endedTime: instantOrNull(run.endedTime),
    scope: run.scope,
    roundPercent: run.roundPercent,
    everythingTime: instantOrNull(run.everythingTime),
  };
}

function textFields({ title, looksFor, why, whatToDo, inConsole }: RuleText, language: Language) {
  return {
    title: title[language],
    looksFor: looksFor[language],
    why: why[language],
    whatToDo: whatToDo[language],
    problem: inConsole.problem[language],
    advice: inConsole.advice[language],
    isCorrectedByRefresh: inConsole.isCorrectedByRefresh === true,
  };
}

function noSuchRun(runId: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_INSPECTION', {
    en: `There is no consistency check ${runId.slice(0, 40)}.`,
    zh: `巡检 ${runId.slice(0, 40)} 不存在。`,
  });
}
