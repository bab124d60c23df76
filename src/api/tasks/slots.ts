/** The list of slots. A slot says which process may work for which partner at which stage, and until when (ENG-5). */

import { z } from 'zod';
import { isId } from '../../domain/ids.ts';
import { SLOT_STATES } from '../../domain/tasks/engine-states.ts';
import { SLOT_STATE_WORDS } from '../../domain/tasks/task-words.ts';
import { AS_RETURNED, malformed } from '../../http/query.ts';
import { instantOrNull } from '../../store/instant.ts';
import { listSlotsAfter } from '../../store/tasks/slot-lists.ts';
import type { SlotKey, SlotView } from '../../store/tasks/slots.ts';
import { count, id, instant, stageName, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { pageOf } from '../list-parameters.ts';
import { ROUTED_STAGES } from '../refusals.ts';
import { list } from '../route.ts';
import { STAGE_COLUMN } from './task-view.ts';

export const listSlots = list('GET /slots', {
  id: 'listSlots',
  summary: 'List processing slots by stage and partner',
  publicIn: 'control-plane',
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
  pageSizes: { usual: 100, max: 1_000 },
  file: {
    name: { en: 'slots', zh: '并发名额' },
    columns: [
      STAGE_COLUMN,
      'partnerOrgId',
      column('slotNo', 'Slot', '槽位'),
      'state',
      column('retired', 'Retired', '已撤销'),
      column('holder', 'Held by', '持有者'),
      column('fence', 'Fencing token', '栅栏编号'),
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
