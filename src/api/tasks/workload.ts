/**
 * The work that is running, waiting and paused, for the engineer on call.
 *
 * A lane is the work of one partner at one stage. The lanes are summed up twice: by stage and by partner. `waitingS` is
 * the number of seconds for which the oldest due task has waited; it is null if no task is due.
 */

import { z } from 'zod';
import { NO_PARTNER } from '../../domain/ids.ts';
import { type CountedWork, sumOfStage } from '../../domain/tasks/unfinished-work.ts';
import { listLiveWorkers } from '../../engine/heartbeat.ts';
import { unavailable } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { findPaymentHold } from '../../store/installation/payment-holds.ts';
import { listNamedPartners } from '../../store/overview/today.ts';
import { ALL_PARTNERS, listPauses } from '../../store/tasks/pauses.ts';
import { listOutageFigures } from '../../store/tasks/task-figures.ts';
import { countRunningByWorker } from '../../store/tasks/task-states.ts';
import { countUnfinishedWork } from '../../store/tasks/unfinished-work.ts';
import { countDueTasks, LANE_COUNT_MAX, type LaneLoad, listLaneLoads } from '../../store/tasks/workload.ts';
import { count, currentPause, id, listOf, namedSchema, partnerName, stageName, text } from '../fields.ts';
import { ROUTED_STAGES } from '../refusals.ts';
import { show } from '../route.ts';

/** Only the partners whose work has waited longest are shown. */
const PARTNERS_MAX = 20;

const waitingS = count.nullable().meta({
  description: 'Seconds since the oldest due task became due. Null: nothing is due.',
});
const running = count.meta({ description: 'Tasks that a worker is processing.' });

export const workload = namedSchema(
  'Workload',
  z.strictObject({
    stages: z.array(
      namedSchema(
        'StageLoad',
        z.strictObject({
          stage: stageName,
          due: count.meta({
            description:
              'Tasks that could run now, and stations that wait for a comparison task. Counting stops at 100000 of each.',
          }),
          later: count.meta({ description: 'Tasks that are due later, for example after a failure.' }),
          failed: count.meta({
            description: 'Tasks without an automatic attempt left; 10000 stands for that many or more.',
          }),
          retrying: count.meta({
            description: 'Those of `due` and `later` whose last attempt has failed. Counting stops at 10000.',
          }),
          stopped: count.meta({ description: 'Tasks that wait until a person resumes them.' }),
          inOutage: count.meta({
            description: 'Tasks that wait because a server is unavailable or overloaded.',
          }),
          running,
          waitingS,
          slots: count.meta({ description: 'How many pieces of work the partners may have here at once.' }),
          /** How many of the slots are in use. */
          heldSlots: count,
        }),
      ),
    ),
    partners: z
      .array(
        namedSchema(
          'PartnerLoad',
          z.strictObject({
            partnerOrgId: id.nullable().meta({ description: 'Null: work that belongs to no partner.' }),
            partnerName,
            due: count,
            running,
            waitingS,
            dueIsMore: z
              .boolean()
              .meta({ description: 'True: counting stopped at its limit, so `due` is a minimum.' }),
          }),
        ),
      )
      .meta({ description: 'Partners with running or due work, the longest wait first; at most 20.' }),
    pauses: z.array(currentPause),
    paymentsOnHold: z.boolean().meta({ description: 'All payments wait until an admin resumes them.' }),
  }),
);

export const showWorkload = show('GET /workload', {
  id: 'showWorkload',
  summary: 'Show which work is running, waiting or paused',
  duties: ['platform'],
  publicIn: 'control-plane',
  answer: workload,
  async read({ store }) {
    const work = await countUnfinishedWork(store, { isLimited: true });
    const lanes = [...(await listLaneLoads(store)), ...work.flatMap(laneOfHandovers)];
    const outages = new Map(
      (await listOutageFigures(store)).map(({ stage, tasks }) => [stage, Number(tasks)]),
    );
    const stages = ROUTED_STAGES.map((stage) => {
      const { stoppedS: _forAlerts, ...counts } = sumOfStage(work, stage);
      const ofLanes = sumOf(lanes.filter((lane) => lane.stage === stage));
      return { stage, ...ofLanes, ...counts, inOutage: outages.get(stage) ?? 0 };
    });
    return {
      stages,
      partners: await listBusyPartners(store, lanes),
      pauses: await listPauses(store, ALL_PARTNERS),
      paymentsOnHold: (await findPaymentHold(store)) !== null,
    };
  },
});

const listCurrentPauses = show('GET /pauses', {
  id: 'listPauses',
  summary: 'List the stages and partners that are paused now',
  publicIn: 'control-plane',
  answer: listOf('Pauses', currentPause),
  read: async ({ store }) => ({ items: await listPauses(store, ALL_PARTNERS), nextCursor: null }),
});

export const liveWorker = z.strictObject({ name: text, release: text, stages: z.array(stageName), running });

export const showWorkers = show('GET /workers', {
  id: 'showWorkers',
  summary: 'Show the worker processes that have sent a heartbeat in the last ten seconds',
  publicIn: 'control-plane',
  needs: 'leases',
  answer: namedSchema('Workers', z.strictObject({ workers: z.array(liveWorker) })),
  async read({ store, leases }) {
    const counts = await countRunningByWorker(store);
    const workers = await listLiveWorkers(leases).catch((cause) => {
      const detail = {
        en: 'Redis does not answer. The workers that are busy are listed under /slots.',
        zh: 'Redis 无响应。正在处理任务的工作进程可在 /slots 查看。',
      };
      throw unavailable('REDIS_AWAY', detail, cause);
    });
    return { workers: workers.map((worker) => ({ ...worker, running: counts.get(worker.name) ?? 0 })) };
  },
});

export const WORKLOAD_ROUTES = [showWorkload, listCurrentPauses, showWorkers] as const;

type Lane = LaneLoad & { readonly handovers?: number };

/** A partner's hand-overs wait beside the tasks of their lane. */
function laneOfHandovers({ kind, stage, partnerOrgId, count, oldestS }: CountedWork): Lane[] {
  if (kind !== 'handover') return [];
  const waitingS = Math.floor(oldestS);
  return [{ stage, partnerOrgId, slots: 0, heldSlots: 0, running: 0, waitingS, handovers: count }];
}

async function listBusyPartners(db: Db, lanes: readonly Lane[]) {
  const busy = lanes.filter((lane) => lane.waitingS !== null || lane.running > 0);
  const partners = [...Map.groupBy(busy, (lane) => lane.partnerOrgId)]
    .map(([partnerOrgId, ofPartner]) => ({ partnerOrgId, ofPartner, ...sumOf(ofPartner) }))
    // Longest wait first. Partners without a due task come last.
    .sort((one, other) => (other.waitingS ?? -1) - (one.waitingS ?? -1))
    .slice(0, PARTNERS_MAX);
  const waitingLanes = partners.flatMap(({ ofPartner }) =>
    ofPartner.filter((lane) => lane.waitingS !== null && lane.handovers === undefined),
  );
  // One count for each lane, in the same order.
  const counts = await countDueTasks(db, waitingLanes);
  const names = new Map((await listNamedPartners(db)).map(({ partnerOrgId, name }) => [partnerOrgId, name]));
  return partners.map(({ partnerOrgId, ofPartner, running, waitingS }) => {
    const handovers = ofPartner.reduce((sum, lane) => sum + (lane.handovers ?? 0), 0);
    const due = counts.filter((_, at) => waitingLanes[at]!.partnerOrgId === partnerOrgId);
    return {
      partnerOrgId: partnerOrgId === NO_PARTNER ? null : partnerOrgId,
      partnerName: names.get(partnerOrgId) ?? null,
      running,
      waitingS,
      due: due.reduce((sum, count) => sum + count, handovers),
      // Counting stops at a limit, so the true number may be higher than `due`.
      dueIsMore: due.includes(LANE_COUNT_MAX),
    };
  });
}

function sumOf(lanes: readonly LaneLoad[]) {
  const sum = (of: (lane: LaneLoad) => number) => lanes.reduce((total, lane) => total + of(lane), 0);
  const waits = lanes.flatMap(({ waitingS }) => waitingS ?? []);
  return {
    slots: sum(({ slots }) => slots),
    heldSlots: sum(({ heldSlots }) => heldSlots),
    running: sum(({ running }) => running),
    waitingS: waits.length === 0 ? null : waits.reduce((longest, wait) => Math.max(longest, wait)),
  };
}
