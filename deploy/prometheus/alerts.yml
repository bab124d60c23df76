# Alerts for Rooftally. Each alert requires action by a person. Its page in docs/operations/runbooks describes what to do.
# - severity "page": money or partners are affected now
# - severity "ticket": must be handled within the working day
#
# The process that leads the scheduler exports the figures of the whole installation. After a change of the leader, they
# may be missing or come from two processes for some seconds. This is why the expressions use `last_over_time` and
# `max`.
# An alert reports a cause and not its consequences: work that waits because MySQL or Redis is down causes no further
# alert.
groups:
  - name: rooftally
    rules:
      - record: rooftally:servers_up
        expr: min(rooftally_database_up) * min(rooftally_redis_up)

      - alert: RooftallyProcessDown
        expr: up{job="rooftally"} == 0 or absent(up{job="rooftally"})
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "Process {{ $labels.instance }} does not answer"
          summary_zh: "进程 {{ $labels.instance }} 无响应"
          runbook: docs/operations/runbooks/process-down.md

      - alert: RooftallyDatabaseDown
        expr: min(rooftally_database_up) == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: MySQL does not answer or refuses writes. Pushes are refused, and all accepted work waits
          summary_zh: MySQL 无响应或不可写。报送被拒绝，所有处理暂停
          runbook: docs/operations/runbooks/database-down.md

      - alert: RooftallyDatabaseRefusesWork
        expr: >-
          max by (stage) (last_over_time(rooftally_outage_waiting_seconds[2m])) > 300
          and on () rooftally:servers_up == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "MySQL answers, but has refused statements of the stage {{ $labels.stage }} for {{ $value | humanizeDuration }}, or a worker's temporary folder is full"
          summary_zh: "MySQL 可连接，但已拒绝 {{ $labels.stage }} 阶段的处理 {{ $value | humanizeDuration }}，或工作进程的临时目录已满"
          runbook: docs/operations/runbooks/database-refuses-work.md

      - alert: RooftallyDatabasePoolFull
        expr: >-
          min_over_time(rooftally_database_connection_waits[2m]) > 0
          and on () rooftally:servers_up == 1
        for: 3m
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} requests or tasks of process {{ $labels.instance }} are waiting for a database connection"
          summary_zh: "{{ $labels.instance }} 中有 {{ $value }} 个请求或任务在等待数据库连接"
          runbook: docs/operations/runbooks/database-pool-full.md

      - alert: RooftallyRedisDown
        expr: >-
          min(rooftally_redis_up) == 0
          or max(last_over_time(rooftally_redis_memory_used_bytes[2m])) / max(last_over_time(rooftally_redis_memory_max_bytes[2m])) > 0.9
        for: 1m
        labels: { severity: page }
        annotations:
          summary: Redis does not answer, refuses writes, or its memory is nearly full. Pushes are accepted, but their bills may have to wait
          summary_zh: Redis 无响应、不可写或内存即将耗尽。报送仍可接收，但账单处理会等待
          runbook: docs/operations/runbooks/redis-down.md

      - alert: RooftallySchedulerMissing
        expr: absent(last_over_time(rooftally_tasks[2m])) and on () rooftally:servers_up == 1
        for: 2m
        labels: { severity: page }
        annotations:
          summary: No process with the role "scheduler" is running
          summary_zh: 没有任何 scheduler 角色的进程在工作
          runbook: docs/operations/runbooks/scheduler-missing.md

      - alert: RooftallyStageStandsStill
        expr: >-
          max by (stage) (last_over_time(rooftally_task_oldest_waiting_seconds[2m])) > 600
          unless on (stage) sum by (stage) (increase(rooftally_task_ends_total{end="succeeded"}[10m])) > 0
          unless on (stage) max by (stage) (last_over_time(rooftally_outage_waiting_tasks[2m])) > 0
          and on () rooftally:servers_up == 1
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "Tasks of the stage {{ $labels.stage }} have been due for {{ $value | humanizeDuration }}, and no worker finishes any of them"
          summary_zh: "{{ $labels.stage }} 阶段的任务已到期 {{ $value | humanizeDuration }}，没有进程完成任何任务"
          runbook: docs/operations/runbooks/stage-stands-still.md

      - alert: RooftallyPauseForgotten
        expr: >-
          max by (stage) (last_over_time(rooftally_stage_paused_seconds[2m])) > 3600
          or max by (stage) (last_over_time(rooftally_paused_partner_oldest_waiting_seconds[2m])) > 86400
        labels: { severity: ticket }
        annotations:
          summary: "The stage {{ $labels.stage }}, or a partner with work there, has been paused for {{ $value | humanizeDuration }}"
          summary_zh: "{{ $labels.stage }} 阶段（或有待处理任务的合作方）已暂停 {{ $value | humanizeDuration }}"
          runbook: docs/operations/runbooks/pause-forgotten.md

      - alert: RooftallyTasksStopped
        expr: max by (stage) (last_over_time(rooftally_task_oldest_stopped_seconds[2m])) > 3600
        labels: { severity: ticket }
        annotations:
          summary: "A task of the stage {{ $labels.stage }} has been stopped for {{ $value | humanizeDuration }}. Its work waits until a person resumes it"
          summary_zh: "{{ $labels.stage }} 阶段有任务已停止 {{ $value | humanizeDuration }}，须人工恢复后才会继续"
          runbook: docs/operations/runbooks/tasks-stopped.md

      - alert: RooftallyTasksFailed
        expr: >-
          max by (stage) (last_over_time(rooftally_tasks{status="FAILED"}[2m])) > 0
          or max(last_over_time(rooftally_inspection_findings{rule="TASK_STUCK"}[2m])) > 0
          unless on () sum(last_over_time(rooftally_outage_waiting_tasks[2m])) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} tasks of the stage {{ $labels.stage }} have failed permanently. Their bills are not processed further until a person acts"
          summary_zh: "{{ $labels.stage }} 阶段有 {{ $value }} 个任务最终失败，相关账单不会自动继续处理"
          runbook: docs/operations/runbooks/tasks-failed.md

      # The present time, while tasks were rescued in the last two minutes. A new process may rescue tasks before its
      # first scrape, and `increase` does not see that as a change.
      - record: rooftally:rescues_seen_timestamp_seconds
        expr: >-
          vector(time())
          and on () (
            increase(rooftally_task_rescues_total[2m]) > 0
            or (rooftally_task_rescues_total > 0 and on (job, instance) time() - process_start_time_seconds < 120)
          )
          unless on () last_over_time(ALERTS{alertname="RooftallyDatabaseDown", alertstate="firing"}[5m])

      - alert: RooftallyRepeatedRescues
        # One crash can lose hundreds of tasks, so the time between rescues counts and not their number. The rescues
        # after one crash are seen for those two minutes and a slot's lease.
        expr: >-
          max_over_time(rooftally:rescues_seen_timestamp_seconds[30m])
          - min_over_time(rooftally:rescues_seen_timestamp_seconds[30m]) > 5 * 60
        labels: { severity: ticket }
        annotations:
          summary: Workers have lost their tasks several times within half an hour. They crash, hang or are taken for dead
          summary_zh: 半小时内多次从工作进程收回任务。进程可能崩溃、卡住或被误判为已终止
          runbook: docs/operations/runbooks/repeated-rescues.md

      - alert: RooftallyTotalsDoNotMatch
        # An overpayment is the ordinary result of a correction. Clerks find it on the page "Today".
        expr: max by (rule) (last_over_time(rooftally_inspection_findings{rule!~"TASK_STUCK|OVERPAID"}[2m])) > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "The inspection has {{ $value }} findings for the rule {{ $labels.rule }}"
          summary_zh: "巡检规则 {{ $labels.rule }} 发现 {{ $value }} 处不一致"
          runbook: docs/operations/runbooks/totals-do-not-match.md

      - alert: RooftallyResultsUnmatched
        expr: max(last_over_time(rooftally_unmatched_results[2m])) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "Payment results that do not fit the books and wait for a clerk: {{ $value }}"
          summary_zh: "有 {{ $value }} 条不符的付款结果等待财务人员处理"
          runbook: docs/operations/runbooks/results-unmatched.md

      - alert: RooftallyInspectionMissing
        expr: >-
          (max by (rule) (last_over_time(rooftally_inspection_broken[2m])) > 0
          or time() - max(last_over_time(rooftally_inspection_end_timestamp_seconds[2m])) > 3600)
          and on () rooftally:servers_up == 1
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "No inspection has finished for an hour, or the rule {{ $labels.rule }} could not be checked"
          summary_zh: "巡检已超过一小时未完成，或规则 {{ $labels.rule }} 无法检查"
          runbook: docs/operations/runbooks/inspection-missing.md

      - alert: RooftallyRequestsFail
        # The first failure creates the counter with the value 1, and `increase` does not see that as a change.
        expr: >-
          sum by (route) (
            increase(rooftally_http_requests_total{status="500"}[10m]) > 0
            or (rooftally_http_requests_total{status="500"} unless rooftally_http_requests_total{status="500"} offset 10m)
          ) > 0
        labels: { severity: ticket }
        annotations:
          summary: "Requests to {{ $labels.route }} fail with an internal error"
          summary_zh: "对 {{ $labels.route }} 的请求因系统内部错误失败"
          runbook: docs/operations/runbooks/requests-fail.md

      - alert: RooftallyCallbackFails
        expr: >-
          max by (callback) (last_over_time(rooftally_callback_waiting_seconds[2m])) > 3600
          and on () rooftally:servers_up == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "An event has been waiting for the receiver of callback {{ $labels.callback }} for {{ $value | humanizeDuration }}"
          summary_zh: "回调 {{ $labels.callback }} 有事件已等待 {{ $value | humanizeDuration }}，仍未送达"
          runbook: docs/operations/runbooks/callback-fails.md

      - alert: RooftallyDiskLow
        expr: rooftally_disk_free_bytes < 2e9
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "The disk of {{ $labels.instance }} has only {{ $value | humanize }}B left"
          summary_zh: "{{ $labels.instance }} 的磁盘仅剩 {{ $value | humanize }}B"
          runbook: docs/operations/runbooks/disk-low.md

      - alert: RooftallyBackupOld
        expr: time() - max(last_over_time(rooftally_backup_success_timestamp_seconds[2m])) > 26 * 3600
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: No backup has succeeded in the last 26 hours
          summary_zh: 最近 26 小时内没有成功的备份
          runbook: docs/operations/runbooks/backup-old.md

      - alert: RooftallyNoBackup
        expr: max(last_over_time(rooftally_payments_held[2m])) >= 0 unless on () last_over_time(rooftally_backup_success_timestamp_seconds[2m])
        for: 3h
        labels: { severity: ticket }
        annotations:
          summary: Rooftally has never tried a backup of this database
          summary_zh: Rooftally 从未备份过此数据库
          runbook: docs/operations/runbooks/no-backup.md

      - alert: RooftallyPaymentsHeld
        expr: max(last_over_time(rooftally_payments_held[2m])) > 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: All payments are held, after a restore or on request, until an admin resumes them
          summary_zh: 因数据恢复或人工操作，已全部止付，须由管理员确认后解除
          runbook: docs/operations/runbooks/payments-held.md

      - alert: RooftallyDataGap
        expr: max(last_over_time(rooftally_data_gap_refused[2m])) > 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: A payment list or bank file was refused, because data may be missing and nobody has confirmed the last download
          summary_zh: 数据可能缺失，且尚未确认最后一次下载，付款清单或银行文件的请求已被拒绝
          runbook: docs/operations/runbooks/data-gap.md
