/**
 * The texts of tasks, in English and Chinese. A key in capitals is an error code; a code with several texts has a
 * suffix after a dot. The other keys are summaries and parts of sentences. `{name}` stands for a value, and `{reason}`
 * for a code that the Chinese text shows as a word. Keys and the names of values are stored, so they must stay.
 */

const NOT_RESERVED = [
  'Bill {partnerBillId} (platform station {platformStationId}, {billYearMonth}) was selected by its id, but cannot be reserved: {reason}',
  '选中的账单 {partnerBillId}（我方电站 {platformStationId}，{billYearMonth}）不能加入付款单：{reason}',
] as const;

export const TASK_TEXTS = {
  // Every stage
  CRASHED: [
    'The process crashed {crashCount} times during this work',
    '处理进程执行此任务时中断了 {crashCount} 次',
  ],
  LOCK_WAIT: [
    'It waits for a row or table that another database session has locked, and continues by itself afterwards',
    '正在等待其他数据库会话锁定的行或表，锁释放后将自动继续',
  ],
  STORAGE_UNAVAILABLE: [
    'A worker cannot write to its temporary folder. The task continues by itself when this is repaired: {cause}',
    '工作进程无法写入临时文件夹，恢复后任务将自动继续：{cause}',
  ],
  TRANSACTION_TOO_LARGE: [
    'The work is more than the database can write in one transaction. Raise group_replication_transaction_size_limit or max_binlog_cache_size, and retry the task',
    '此任务的数据量超过了数据库单个事务的上限。请提高 group_replication_transaction_size_limit 或 max_binlog_cache_size 后重试',
  ],
  NOT_CLAIMED: ['It could not be claimed: {cause}', '任务无法开始：{cause}'],
  'NOT_RECORDED.failure': ['Its failure could not be recorded: {cause}', '失败原因无法记录：{cause}'],
  'NOT_RECORDED.crash': ['Its crash could not be recorded: {cause}', '中断无法记录：{cause}'],
  TASK_IDENTITY_CONFLICT: ['Task {taskCode} already exists for other work', '任务 {taskCode} 已用于其他处理'],
  UNREADABLE_TASK: [
    'The data of this task cannot be understood: it was changed by hand, or written by another version of Rooftally. Correct it and run the task again, or cancel the task',
    '任务数据无法识别：数据被手工修改过，或由其他版本的 Rooftally 写入。请更正后重新执行，或撤销此任务',
  ],

  // Bills and their comparison
  PAYMENT_LOCKED: [
    'A payment submit has locked {months}; the whole station waits until the lock is released',
    '付款提交正占用 {months}，整个电站等待其释放',
  ],
  STATION_RENUMBERED: [
    'The station got the number {partnerStationNo} while this push arrived; cancel this task, and ask the partner to send the bills again',
    '接收这次报送期间，该电站的站号已改为 {partnerStationNo}。请撤销此任务，并请合作方重新报送账单',
  ],
  NO_PLATFORM_STATION: [
    'The station mapping names no platform station; complete the mapping, then run this task again',
    '站号对照缺少我方电站。请补全站号对照，然后重新执行此任务',
  ],
  NO_BATCH_DEDUCTION: [
    'The total deduction is unknown, because the station had no platform station when its bills were written; run this task again to check the pre-rent with the current totals',
    '保存账单时尚无我方电站，因此没有本批抵扣。请重新执行此任务，随后的刷新会按当时的累计检查预付租金',
  ],
  NO_EVENT_MONTH: [
    'Neither startTime, taskMainId nor the record timestamp is an instant between 2000 and 2100',
    '比对请求中没有 2000 年至 2100 年之间的有效时间',
  ],
  MAPPING_CHANGES: [
    'The station mapping keeps changing; it is tried again',
    '站号对照正在变更，稍后自动重试',
  ],
  PARTNER_ACCOUNT_MISSING: [
    'The partner account of bill {billId} (station {partnerStationNo}) is missing',
    '账单 {billId}（电站 {partnerStationNo}）的合作方账户不存在',
  ],
  DIFFERENCE_READ_BACK: [
    'The difference of {key} does not match after it was written ({code})',
    '{key} 的差异写入后检查不符（{code}）',
  ],
  PAYMENT_FLOW_UNRESOLVED: [
    'The payment flow of this partner is not decided; enable or disable it',
    '尚未确定是否由我方为该合作方付款，请设置其付款流程',
  ],
  DUPLICATE_ACCOUNT: [
    'Platform station {platformStationId} has {count} accounts of this partner; keep only one, then run this task again',
    '我方电站 {platformStationId} 有 {count} 个该合作方的账户。请只保留一个，然后重新执行此任务',
  ],
  NO_ACCOUNT: [
    'Platform station {platformStationId} has no account of this partner on either side; correct the accounts, then run this task again',
    '我方电站 {platformStationId} 双方都没有该合作方的账户。请修正账户，然后重新执行此任务',
  ],

  // Refreshes of accounts, and snapshots
  ACCOUNT_TOO_SLOW: [
    'It took {tookMs} ms, more than the {limitMs} ms allowed',
    '用时 {tookMs} 毫秒，超过允许的 {limitMs} 毫秒',
  ],
  'BAD_TASK_IDENTITY.refresh': [
    'Task {taskCode} has the business key of another: {businessKey}',
    '任务 {taskCode} 的业务键属于其他任务：{businessKey}',
  ],
  BAD_ACCOUNT_SCOPE: [
    'Task {taskCode} has an account without a platform station',
    '任务 {taskCode} 中有账户缺少我方电站',
  ],
  PARTNER_ONLY_SCOPE: [
    "The account of platform station {platformStationId} exists only on the partner's side and is not complete",
    '我方电站 {platformStationId} 只有合作方账户，且信息不完整',
  ],
  'ACCOUNT_MISSING.named': [
    'Account {accountId} of platform station {platformStationId} does not exist any more',
    '账户 {accountId}（我方电站 {platformStationId}）已不存在',
  ],
  'ACCOUNT_MISSING.any': [
    'Platform station {platformStationId} has differences of this partner, but no account',
    '我方电站 {platformStationId} 有该合作方的差异，但没有账户',
  ],
  'DUPLICATE_ACCOUNT.platform': [
    'Platform station {platformStationId} has {count} platform accounts of this partner',
    '我方电站 {platformStationId} 有 {count} 个该合作方的我方账户',
  ],
  'DUPLICATE_ACCOUNT.partner': [
    'Platform station {platformStationId} has {count} partner accounts of this partner',
    '我方电站 {platformStationId} 有 {count} 个该合作方的合作方账户',
  ],
  FACTS_MISSING: [
    'Platform station {platformStationId}: {found} of the {expected} differences that this refresh is for are in the ledger',
    '我方电站 {platformStationId}：差异台账中只有 {found} 条，本次刷新需要 {expected} 条',
  ],
  BAD_CUT_OFF_MONTH: [
    'The task has the invalid months {cutOffMonth} and {currentMonth}; request a new full refresh',
    '任务的账期为 {cutOffMonth} 和 {currentMonth}，请重新请求全量刷新',
  ],
  BAD_SHARE_MONTH: ['Difference {diffId} has the month {month}', '差异 {diffId} 的账期为 {month}'],
  BAD_CURRENT_MONTH: ['{currentMonth} is not a valid month', '{currentMonth} 不是有效的账期'],
  'CANCELLED.replaced': ['Replaced by the full refresh {taskCode}', '已被全量刷新 {taskCode} 取代'],
  SNAPSHOT_CAPACITY: [
    '{count} months are more than the {limit} of one snapshot task',
    '{count} 个账期超过一个快照任务的上限 {limit}',
  ],
  SNAPSHOT_TASK_CANCELLED: [
    'The snapshot task of platform station {platformStationId} was cancelled; a person must decide',
    '我方电站 {platformStationId} 的快照任务已撤销，需要人工决定',
  ],

  // Payment submits
  SUBMIT_CONTEXT_MISSING: ['There is no {row}', '{row} 不存在'],
  BATCH_CANCELLED: ['The batch {phase} is {status}', '批次 {phase} 的状态为 {status}'],
  BILL_LOCK_CONFLICT: NOT_RESERVED,
  NAMED_BILL_NOT_PAYABLE: NOT_RESERVED,
  NOTHING_TO_PAY: ['None of the selected bills is payable any more', '所选账单都不再是应付'],
  RESERVED_LOCK_INCOMPLETE: [
    'Of {expected} bills {bills} are built, {reserved} reserved and {kept} kept',
    '{expected} 张账单中，已生成 {bills} 张，已预占 {reserved} 张，保留 {kept} 张',
  ],
  ORDER_NOT_OPEN: ['Order {orderId} is {status}', '付款单 {orderId} 的状态为 {status}'],
  KEPT_LOCK_MISSING: [
    'Order bill {orderBillId} (platform station {platformStationId}, {billYearMonth}) was kept, but version {versionId} does not hold its lock any more',
    '付款单明细 {orderBillId}（我方电站 {platformStationId}，{billYearMonth}）应保留，但版本 {versionId} 已不再占用',
  ],
  INVALID_REVISE_SESSION: [
    'Session {sessionId} is not a valid REVISE of order {orderId} by its creator {creator}',
    '会话 {sessionId} 不是创建人（{creator}）对付款单 {orderId} 的有效修改',
  ],
  SUBMIT_GIVEN_UP: [
    'Version {versionId} is {status}; this task cannot run the phase {phase}',
    '版本 {versionId} 的状态为 {status}，此任务不能执行 {phase}',
  ],
  SUBMIT_CANCEL: ['Cancelled by {actor}', '由 {actor} 撤销'],
  phaseEnded: ['The task of {phase} ended: {code}', '{phase} 阶段的任务已结束：{code}'],

  // Lock releases
  BAD_RELEASE_IDENTITY: ['No lock was released: {fault}.', '未释放任何占用锁：{fault}。'],
  RELEASE_NOT_IMPLIED: ['{code} does not apply: {fault}.', '{code} 不适用：{fault}。'],
  'BAD_TASK_IDENTITY.release': [
    'The data of task {taskCode} is contradictory: {fault}',
    '任务 {taskCode} 的内容自相矛盾：{fault}',
  ],
  RELEASE_CONTEXT_MISSING: ['There is no {row}', '{row} 不存在'],
  RELEASE_BATCH_CANCELLED: [
    'Batch {batchId} is cancelled and cannot run again',
    '批次 {batchId} 已撤销，不会再执行',
  ],
  LOCKS_LEFT: [
    '{left} locks of version {versionId} are still held',
    '版本 {versionId} 还有 {left} 个占用锁未释放',
  ],
  ACTIVE_LOCKS_LEFT: [
    'Version {versionId} has {active} ACTIVE locks; an invalid REVISE releases none of those',
    '版本 {versionId} 有 {active} 个 ACTIVE 占用锁，失效的修改不会释放它们',
  ],
  'CLOSEOUT_REFUSED.valid': [
    'The invalid REVISE cannot be cancelled: the REVISE of session {sessionId} is valid',
    '失效的修改未能收尾：会话 {sessionId} 的修改仍然有效',
  ],
  'CLOSEOUT_REFUSED.version': [
    'The invalid REVISE cannot be cancelled: version {versionId} is {status}, not BUILD_FAILED',
    '失效的修改未能收尾：版本 {versionId} 的状态为 {status}，不是 BUILD_FAILED',
  ],
  'CLOSEOUT_REFUSED.session': [
    'The invalid REVISE cannot be cancelled: session {sessionId} is not in SUBMIT_FAILED over this submit',
    '失效的修改未能收尾：会话 {sessionId} 没有因这次提交而处于 SUBMIT_FAILED',
  ],
  REVIEW_REJECTED: [
    'A rejected review releases nothing; version {versionId} was not checked',
    '审核未通过不会释放占用，未检查版本 {versionId}',
  ],
  ACCOUNTS_TAKEN_BACK: [
    'The workers have not calculated these owners’ accounts, so the scheduler does',
    '工作进程未能计算这些户主账目，改由调度进程计算',
  ],
  PART_TAKEN_BACK: [
    'This part could not run, so its import or bulk action writes its rows itself',
    '此部分未能运行，其中的行改由所属的导入或批量操作直接处理',
  ],
  PUBLISHED: [
    'Version {versionId} is published: {reason} releases nothing of it; nothing was released',
    '版本 {versionId} 已发布，{reason}不会释放其占用；没有释放任何占用锁',
  ],
  PUBLISHED_AFTER_RELEASE: [
    'Version {versionId} is published: {reason} releases nothing of it; before that: {releasedCount} locks released in {batchCount} batches',
    '版本 {versionId} 已发布，{reason}不会释放其占用；此前已释放 {releasedCount} 个占用锁（{batchCount} 批）',
  ],
  releaseEnded: ['Its task ended: {change} {code}', '任务已结束：{change} {code}'],
  released: [
    '{reason} of version {versionId}: {releasedCount} locks released in {batchCount} batches, none left',
    '{reason}，版本 {versionId}：分批释放了 {releasedCount} 个占用锁（{batchCount} 批），没有剩余',
  ],

  // Clean-up of sessions
  NO_SUCH_SESSION: ['There is no session {sessionId}', '会话 {sessionId} 不存在'],
  SESSION_NOT_INVALIDATED: [
    'Session {sessionId} is {status} and was not invalidated',
    '会话 {sessionId} 的状态为 {status}，未失效',
  ],
  SESSION_NOT_SAFE: ['Session {sessionId} still has: {left}', '会话 {sessionId} 仍有：{left}'],
  SESSION_CHANGED: ['Session {sessionId} changed while it was checked', '会话 {sessionId} 在检查时发生变更'],
  sessionCancelled: [
    'Session {sessionId} is cancelled; its order is free for another REVISE',
    '会话 {sessionId} 已撤销，其付款单可以再次修改',
  ],
  sessionCancelledBefore: ['Session {sessionId} is already cancelled', '会话 {sessionId} 此前已撤销'],

  // Parts of the sentences above
  several: ['{errors}', '{errors}'],
  task: ['task {id}', '任务 {id}'],
  operation: ['operation {id}', '操作 {id}'],
  version: ['version {id}', '版本 {id}'],
  batch: ['batch {id}', '批次 {id}'],
  lease: ['lease {id}', '租约 {id}'],
  lock: ['lock {id}', '占用锁 {id}'],
  order: ['order {id}', '付款单 {id}'],
  session: ['session {id}', '会话 {id}'],
  phaseBatch: ['batch {phase} of version {id}', '版本 {id} 的批次 {phase}'],
} as const;
