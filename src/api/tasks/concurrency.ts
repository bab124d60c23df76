/** The three means by which workers keep out of each other's way: slots, guard rows and leases. */

import { z } from 'zod';
import { isId } from '../../domain/ids.ts';
import { GUARD_KINDS, SLOT_STATES } from '../../domain/tasks/engine-states.ts';
import { GUARD_KIND_WORDS, SLOT_STATE_WORDS } from '../../domain/tasks/task-words.ts';
import { listLeases } from '../../engine/leases/list-leases.ts';
import { unavailable } from '../../errors/errors.ts';
import { AS_RETURNED, malformed } from '../../http/query.ts';
import { instantOrNull } from '../../store/instant.ts';
import { type GuardView, listGuardsAfter } from '../../store/tasks/guard-lists.ts';
import { guardOfText, guardText, kindOf } from '../../store/tasks/guards.ts';
import { listSlotsAfter } from '../../store/tasks/slot-lists.ts';
import type { SlotKey, SlotView } from '../../store/tasks/slots.ts';
import { count, id, instant, listOf, stageName, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { pageOf } from '../list-parameters.ts';
import { ROUTED_STAGES } from '../refusals.ts';
import { list, show } from '../route.ts';
import { STAGE_COLUMN } from './task-view.ts';

const FENCE_COLUMN = column('fence', 'Fence', '栅栏编号');

const PAGE_SIZES = { usual: 100, max: 1_000 };

/** A slot says which process may work for which partner at which stage, and until when (ENG-5). */
const listSlots = list('GET /slots', {
  id: 'listSlots',
  summary: 'List processing slots by stage and partner',
  filters: {
    stage: filter.stage,
    partnerOrgId: filter.partnerOrgId,
    held: filter.flag('True: only slots that are in use.'),
  },
  pageName: 'Slots',
  item: z.strictObject({
    stage: stageName,
    partnerOrgId: id,
    slotNo: count,
    /** `EXPIRED`: the holder did not renew its lease in time. */
    state: z.enum(SLOT_STATES),
    /** The partner's number of slots was lowered, and this one will be removed. */
    retired: z.boolean(),
    holder: text.nullable(),
    fence: id,
    leaseEnd: instant.nullable(),
    takenAt: instant.nullable(),
    taskIds: z.array(id),
  }),
  pageSizes: PAGE_SIZES,
  file: {
    name: { en: 'slots', zh: '并发名额' },
    columns: [
      STAGE_COLUMN,
      'partnerOrgId',
      column('slotNo', 'Slot', '槽位'),
      'state',
      column('retired', 'Retired', '已撤销'),
      column('holder', 'Held by', '持有者'),
      FENCE_COLUMN,
      column('leaseEnd', 'Held until', '持有至'),
      column('takenAt', 'Held since', '持有自'),
    ],
    words: { state: SLOT_STATE_WORDS },
  },
  async read({ store }, { held, ...given }, { cursor, limit }) {
    const page = { after: readSlotCursor(cursor), limit: limit + 1 };
    // `held: false` does not filter: it lists free and held slots.
    const slots = await listSlotsAfter(store, { ...given, held: held ?? false }, page);
    return pageOf(slots, limit, (last) => `${last.stage}:${last.partnerOrgId}:${last.slotNo}`, slotView);
  },
});

function slotView(slot: SlotView) {
  return {
    stage: slot.stage,
    partnerOrgId: slot.partnerOrgId,
    slotNo: slot.slotNo,
    state: stateOf(slot),
    retired: slot.retired === 1,
    holder: slot.holder,
    fence: slot.fence,
    leaseEnd: instantOrNull(slot.leaseEnd),
    takenAt: instantOrNull(slot.takenAt),
    taskIds: slot.taskIds ?? [],
  };
}

function stateOf(slot: SlotView): (typeof SLOT_STATES)[number] {
  if (slot.holder === null) return 'FREE';
  return slot.expired ? 'EXPIRED' : 'HELD';
}

/** The cursor names the last slot of a page, for example `bill-station:7:2`. */
function readSlotCursor(cursor: string | null): SlotKey | null {
  if (cursor === null) return null;
  const [stageText, partnerOrgId, slotNo, ...rest] = cursor.split(':');
  const stage = ROUTED_STAGES.find((name) => name === stageText);
  const isWellFormed = partnerOrgId !== undefined && isId(partnerOrgId) && /^[0-9]{1,6}$/.test(slotNo ?? '');
  if (stage === undefined || !isWellFormed || rest.length > 0) throw malformed('cursor', AS_RETURNED);
  return { stage, partnerOrgId, slotNo: Number(slotNo) };
}

/**
 * A guard row makes all writes about a station sequential (ENG-16, ENG-18). Its name, such as `partner:7:S-1` or
 * `platform:9`, is also the cursor.
 */
const listGuards = list('GET /guards', {
  id: 'listGuards',
  summary: 'List the guard rows that serialize changes to a station',
  filters: {
    kind: filter.oneOf(GUARD_KINDS, 'Only guards of this kind.'),
    partnerOrgId: filter.partnerOrgId,
    platformStationId: filter.id('Only for this station of ours.'),
    stationSelection: filter.stationSelection,
  },
  pageName: 'Guards',
  item: z.strictObject({
    name: text,
    kind: z.enum(GUARD_KINDS),
    partnerOrgId: id.nullable(),
    platformStationId: id.nullable(),
    partnerStationNo: text.nullable(),
    fence: id,
  }),
  pageSizes: PAGE_SIZES,
  file: {
    name: { en: 'guards', zh: '电站保护行' },
    columns: ['kind', 'partnerOrgId', 'partnerStationNo', 'platformStationId', FENCE_COLUMN],
    words: { kind: GUARD_KIND_WORDS },
  },
  async read({ store }, { kind, ...given }, { cursor, limit }) {
    const after = cursor === null ? null : guardOfText(cursor);
    if (cursor !== null && after === null) throw malformed('cursor', AS_RETURNED);
    // The table stores the kind as a number.
    const wanted = { ...given, kind: kind === null ? null : kindOf(kind) };
    return pageOf(
      await listGuardsAfter(store, wanted, { after, limit: limit + 1 }),
      limit,
      guardText,
      guardView,
    );
  },
});

/** A guard is either for a partner's station or for ours; the fields of the other kind are null. */
function guardView(guard: GuardView) {
  const isPlatform = guard.kind === kindOf('PLATFORM_STATION');
  return {
    name: guardText(guard),
    kind: isPlatform ? 'PLATFORM_STATION' : 'PARTNER_STATION',
    partnerOrgId: isPlatform ? null : guard.partnerOrgId,
    platformStationId: isPlatform ? guard.platformStationId : null,
    partnerStationNo: isPlatform ? null : guard.partnerStationNo,
    fence: guard.fence,
  } as const;
}

/** A worker takes a lease in Redis while it processes a station (ENG-18). `token` identifies the holder. */
export const listHeldLeases = show('GET /leases', {
  id: 'listLeases',
  summary: 'List station leases that are held now',
  needs: 'leases',
  paged: true,
  answer: listOf('Leases', z.strictObject({ name: text, token: text, remainingMs: count })),
  async read({ leases }) {
    const items = await listLeases(leases).catch((cause) => {
      const detail = {
        en: 'Redis does not answer. Station guards, from the database, are listed under /guards.',
        zh: 'Redis 无响应。电站保护锁（来自数据库）可在 /guards 查看。',
      };
      throw unavailable('REDIS_AWAY', detail, cause);
    });
    return { items, nextCursor: null };
  },
});

export const CONCURRENCY_ROUTES = [listSlots, listGuards, listHeldLeases] as const;
