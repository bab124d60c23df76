/** Lists bill locks and their releases, and requests the release of a submit's locks (LCK-2, LCK-3). */

import { z } from 'zod';
import { releaseLocks } from '../../../actions/payments/locks/release-locks.ts';
import { ORDER_BILL_IDS_MAX } from '../../../domain/payments/locks/lock-release.ts';
import { LOCK_STATUSES } from '../../../domain/payments/locks/lock-status.ts';
import { instantOrNull, isoInstant } from '../../../store/instant.ts';
import { listBillLocks } from '../../../store/ledger/bills.ts';
import { listBillLockReleases } from '../../../store/payments/locks/bill-lock-releases.ts';
import { findTaskByCode } from '../../../store/tasks/tasks.ts';
import { count, id, instant, month, namedSchema, stationFields, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { column, STATION } from '../../headings.ts';
import { billCursor, billFilter, billFilters, billPage } from '../../ledger/bill-filter.ts';
import { lockStatus, orderFields } from '../../ledger/fields.ts';
import { noSuchTask } from '../../refusals.ts';
import { command, list, show } from '../../route.ts';
import { taskFields, taskView } from '../../tasks/task-view.ts';
import { LOCK_STATUS_COLUMN, RELEASE_REASON_COLUMN } from '../columns.ts';

const RELEASE_NOTE_LENGTH_MAX = 500;

export const listLocksRoute = list('GET /locks', {
  id: 'listLocks',
  summary: 'List bill locks, newest first',
  publicIn: 'control-plane',
  filters: { ...billFilters, lockStatus: filter.oneOf(LOCK_STATUSES, 'Only locks in this status.') },
  item: namedSchema(
    'BillLock',
    z.strictObject({
      id,
      /** `<platformStationId>:<month>`, which is unique. A released lock has a suffix. */
      lockKey: text,
      lockStatus,
      ...stationFields,
      billYearMonth: month,
      ...orderFields,
      /** The selection session that took the lock, and the number of its submit, from 1. */
      sessionId: id,
      submitAttempt: count,
      /** Here it is the version number of the payment order, not that of a push. */
      dataVersion: id,
      releaseTime: instant.nullable(),
      releaseReason: text.nullable(),
      createTime: instant,
    }),
  ),
  pageName: 'BillLocks',
  file: {
    name: { en: 'locks', zh: '账单占用锁' },
    columns: [
      'billYearMonth',
      ...STATION,
      LOCK_STATUS_COLUMN,
      'orderNo',
      column('orderCreatorUserId', 'Responsible', '付款单负责人'),
      'createTime',
      column('releaseTime', 'Released at', '解锁时间'),
      RELEASE_REASON_COLUMN,
    ],
  },
  async read({ store }, given, page) {
    const { rows, next } = await listBillLocks(store, billFilter(given), billPage(page));
    const items = rows.map((row) => ({
      ...row,
      releaseTime: instantOrNull(row.releaseTime),
      createTime: isoInstant(row.createTime),
    }));
    return { items, nextCursor: billCursor(next) };
  },
});

const release = namedSchema(
  'BillLockRelease',
  z.strictObject({
    lockId: id,
    /** The bill's line in the payment order. */
    orderBillId: id.nullable(),
    paymentOrderId: id,
    orderNo: text.nullable(),
    billYearMonth: month,
    /** A code. The person's own words are in `note`. */
    releaseReason: text.nullable(),
    releaseTime: instant.nullable(),
    releasedBy: text.nullable().meta({ description: 'A person, or the admin token. Null: not known.' }),
    automatic: z.boolean().meta({
      description: 'True: the release followed from a submit by this person, for example because it failed.',
    }),
    note: text.nullable().meta({ description: 'The reason that the person gave.' }),
  }),
);

export const listLockReleasesRoute = show('GET /lock-releases', {
  id: 'listLockReleases',
  summary: 'List the latest released bill locks, with who released them and why',
  publicIn: 'control-plane',
  filters: {
    orderBillId: filter.id('Only the locks of this bill of a payment order.'),
    platformStationId: billFilters.platformStationId,
    billYearMonth: filter.billYearMonth,
  },
  answer: namedSchema('BillLockReleases', z.strictObject({ items: z.array(release) })),
  async read({ store }, _call, given) {
    const releases = await listBillLockReleases(store, given);
    return { items: releases.map((one) => ({ ...one, releaseTime: instantOrNull(one.releaseTime) })) };
  },
});

/** Only the types are checked here. `acceptLockRelease` checks the values. */
export const lockReleaseBody = z.strictObject({
  paymentOrderVersionId: z.string(),
  /** A code such as `ORDER_VOID`. The person's own words are in `note`. */
  lockReleaseReason: z.string(),
  /** Which locks to release: all of the submit (the default), or those of some bills. */
  selection: z
    .union([
      z.literal('WHOLE_SUBMISSION'),
      z.strictObject({ orderBillIds: z.array(z.string()).max(ORDER_BILL_IDS_MAX) }),
    ])
    .optional(),
  note: z.string().trim().max(RELEASE_NOTE_LENGTH_MAX).optional(),
});

export const releaseLocksRoute = command('POST /lock-releases', {
  id: 'releaseLocks',
  summary: 'Release bill locks',
  role: 'operator',
  publicIn: 'control-plane',
  needsReason: true,
  status: 202,
  body: lockReleaseBody,
  // The task that releases the locks. `reused`: it existed already.
  answer: namedSchema('LockRelease', z.strictObject({ reused: z.boolean(), ...taskFields })),
  async run({ store }, body, { operator, language, response }) {
    const { taskCode, reused } = await releaseLocks(store, { ...body, actor: operator.name });
    const task = await findTaskByCode(store, taskCode);
    if (task === null) throw noSuchTask(taskCode);
    if (reused) response.status(200);
    return { reused, ...taskView(task, language) };
  },
});
