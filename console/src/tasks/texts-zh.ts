/** Chinese texts for tasks, pauses and the page of the engineer on call. */

export const tasks = {
  title: '任务',
  about: '系统的处理工作，最新的在前。失败的任务由运维处理。',
  empty: '没有符合条件的任务。',
  task: '任务',
  reason: '原因',
  push: '报送',
  changed: '更新时间',
};

const duration = (seconds: number) =>
  seconds < 60
    ? `${seconds} 秒`
    : seconds < 7_200
      ? `${Math.floor(seconds / 60)} 分钟`
      : `${Math.floor(seconds / 3_600)} 小时`;

export const operations = {
  title: '运行状况',
  about: '正在处理和等待处理的任务。每 5 秒更新。',
  allWell: '运行正常：没有暂停，没有任务等待过久。',
  needsAttention: '需要处理',
  paused: (count: number) => `${count} 处已暂停`,
  waitsLong: (stage: string, time: string) => `“${stage}”有任务已等待 ${time}`,
  failed: (count: string) => `${count} 个任务失败，不会自动重试`,
  outage: (count: string) => `${count} 个任务在等待数据库或其他服务恢复`,
  findings: (count: string) => `巡检有 ${count} 项发现`,
  stages: '处理阶段',
  stage: '处理阶段',
  state: '状态',
  works: '运行中',
  idle: '空闲',
  isPaused: '已暂停',
  due: '等待处理',
  longestWait: '最长等待',
  running: '正在处理',
  slots: '并发',
  slotsUsed: (used: string, all: string) => `${used} / ${all}`,
  later: '稍后重试',
  failedTasks: '失败',
  partners: '各合作方的任务',
  partner: '合作方',
  noPartner: '不属于合作方',
  nothingWaits: '没有等待处理的任务。',
  board: '任务看板',
  audit: '操作记录',
  duration: duration,
};

export const pauses = {
  pause: '暂停',
  resume: '恢复',
  pauseAPartner: '暂停合作方',
  pausePartner: (partner: string) => `暂停处理${partner}？`,
  pausePartnerAbout:
    '报送仍会接收并保存，但不再处理，直到恢复。正在进行的一步会先完成。合作方查询报送时会看到处理已暂停。',
  resumePartner: (partner: string) => `恢复处理${partner}？`,
  pauseStage: (stage: string) => `暂停处理阶段“${stage}”？`,
  pauseStageAbout: '所有合作方的任务都停在这个阶段之前，直到恢复。正在进行的一步会先完成。',
  resumeStage: (stage: string) => `恢复处理阶段“${stage}”？`,
  resumeAbout: '等待的任务会立即继续。',
  partnerPaused: (partner: string, since: string) => `${partner}自${since}起暂停处理`,
  stagePaused: (stage: string, since: string) => `处理阶段“${stage}”自${since}起暂停`,
  because: (reason: string | null, by: string | null) =>
    [reason === null ? null : `原因：${reason}`, by === null ? null : `操作人：${by}`]
      .filter((part) => part !== null)
      .join('；'),
  pushWaits: '这次报送已接收并保存，恢复后会自动继续处理。',
};

export const taskActions = {
  actions: '操作',
  retry: '重试',
  retryTitle: '重新运行这个任务？',
  retryAbout: '任务会立即再运行一次，不受重试次数限制。如果原因没有消除，它会再次失败。',
  retried: '任务已重新开始。结果稍后显示在任务列表中。',
  skipped: '任务没有运行：',
  stop: '停止',
  stopTitle: '停止这个任务？',
  stopAbout: '任务会停在下一步之前，保留已完成的部分，直到恢复。',
  resume: '恢复',
  resumeTitle: '恢复这个任务？',
  resumeAbout: '任务会从停下的地方继续。',
  resumeCancelledAbout: '任务会重新开始。之后可以重试当时被跳过的账单。',
  cancel: '撤销任务',
  cancelTitle: '撤销这个任务？',
  cancelAbout: '任务永远不会再运行，相关账单会停在“已撤销”。此操作不可逆。',
  cancelSnapshotsAbout: '该电站的新账单将不能付款，直到您恢复这个任务。正在处理的账单会停在“已撤销”。',
  stopped: '已停止',
  retriesAt: (time: string) => `${time}自动重试`,
  attempts: (count: number, max: number) => `已尝试 ${count} 次，最多 ${max} 次`,
  oneTask: (code: string) => `任务 ${code}`,
};
