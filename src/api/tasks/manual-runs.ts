/** Runs tasks now, on request (ENG-4). */
import { z } from 'zod';
import { runTasksAs } from '../../actions/tasks/run-tasks.ts';
import {
  type ReadParameters,
  readParameters,
  readStoredParameters,
} from '../../domain/tasks/job-parameters.ts';
import type { ManualRunResult } from '../../engine/run-tasks.ts';
import { RefusedError } from '../../errors/errors.ts';
import { count, namedSchema, text } from '../fields.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { ROUTED_STAGES } from '../refusals.ts';
import { type Call, type Context, command } from '../route.ts';
import { IS_BLANK, message } from '../schema-texts.ts';

const SELECTORS_MAX = 1_000;

const selector = (lengthMax: number) => z.string().trim().min(1, IS_BLANK).max(lengthMax);
const code = selector(160);
const businessKey = selector(400);
const nonEmptyList = <Item extends z.ZodType>(item: Item) =>
  z
    .array(item)
    .min(
      1,
      message({ en: 'must not be an empty list; leave it out instead', zh: '不能为空列表；如不需要请省略' }),
    )
    .max(SELECTORS_MAX);

const manualRun = namedSchema(
  'ManualRun',
  z.strictObject({
    selected: count,
    succeeded: count,
    failed: count,
    skipped: count,
    cancelled: count,
    items: z.array(z.strictObject({ taskCode: text, outcome: text, reason: text.nullable() })),
  }),
);

const parameters = {
  maxTaskCount: z.int().optional(),
  taskCode: code.optional(),
  taskCodes: nonEmptyList(code).optional(),
  businessKey: businessKey.optional(),
  businessKeys: nonEmptyList(businessKey).optional(),
  reason: reasonForAudit.optional(),
};
const runOfStage = z.strictObject({ stage: z.enum(ROUTED_STAGES), ...parameters });

/**
 * Selectors name the tasks, by their code or by their business key. Without any selector, the due tasks of the stage
 * run. So blank selectors and unreadable bodies are refused: a typing mistake must not start everything that is due.
 */
const runNow = command('POST /tasks/run', {
  id: 'runTasks',
  summary: 'Run tasks now and return their results',
  role: 'operator',
  publicIn: 'control-plane',
  body: runOfStage,
  unwrap: (sent) => requireParameters(readParameters(sent)),
  answer: manualRun,
  run,
});

/** The path ends with the name of the XXL-Job handler that this route replaces. */
const runLockReleaseJob = command('POST /jobs/residentIncomePaymentSelectionLockReleaseAsyncTask', {
  id: 'runLockReleaseJob',
  summary: 'Run lock releases now, with the parameters of the XXL-Job handler of this name',
  role: 'operator',
  publicIn: 'control-plane',
  body: z.strictObject(parameters),
  unwrap: (sent) => requireParameters(readStoredParameters(sent)),
  answer: manualRun,
  run: (context, body, call) => run(context, { ...body, stage: 'lock-release' }, call),
});

export const MANUAL_RUN_ROUTES = [runNow, runLockReleaseJob] as const;

function requireParameters(read: ReadParameters): unknown {
  if (!('fault' in read)) return read.parameters;
  throw new RefusedError('malformed', 'MALFORMED_BODY', {
    en: `Nothing was done. ${read.fault.en}.`,
    zh: `未执行任何操作。${read.fault.zh}。`,
  });
}

function run(context: Context, body: z.output<typeof runOfStage>, call: Call): Promise<ManualRunResult> {
  const asked = {
    stage: body.stage,
    taskCodes: mergeSelectors(body.taskCode, body.taskCodes),
    businessKeys: mergeSelectors(body.businessKey, body.businessKeys),
    ...(body.maxTaskCount === undefined ? {} : { maxTaskCount: body.maxTaskCount }),
    language: call.language,
  };
  return runTasksAs(context, asked, authorOf(call, body.reason), context.runWaitMaxMs);
}

/** Returns null if no selector was given. */
function mergeSelectors(one: string | undefined, many: readonly string[] | undefined): string[] | null {
  if (one === undefined) return many === undefined ? null : [...many];
  return [one, ...(many ?? [])];
}
