/**
 * Dashboard for engineers: the waiting work of the stages, failures, and whether workers keep their slots.
 *
 * Each query is a PromQL expression with its legend. Gauges that are read from the database describe the whole cluster,
 * and more than one process may report them. So they are combined with `max`, and counters with `sum`.
 */
import { barsPanel, dashboard, linesPanel } from './panels.ts';

const perSecond = (counter: string, by: string) => `sum by (${by}) (rate(${counter}[$__rate_interval]))`;
const p95 = (histogram: string, by: string) =>
  `histogram_quantile(0.95, sum by (le, ${by}) (rate(${histogram}_bucket[$__rate_interval])))`;

export const engine = dashboard({
  uid: 'rooftally-engine',
  title: 'Rooftally: Engine',
  description: 'Waiting, finished and failed tasks of each stage.',
  from: 'now-3h',
  sections: [
    {
      title: 'Waiting',
      panels: [
        linesPanel({
          title: 'Waiting tasks',
          description: 'Includes stations that wait for a comparison task.',
          queries: [['max by (stage) (rooftally_tasks{status="WAITING"})', '{{stage}}']],
        }),
        linesPanel({
          title: 'Waiting time of the oldest due task',
          description: 'Without the tasks of paused stages and partners.',
          unit: 's',
          alertAbove: 600,
          queries: [['max by (stage) (rooftally_task_oldest_waiting_seconds)', '{{stage}}']],
        }),
        barsPanel({
          title: 'Partners with the most waiting tasks',
          queries: [['sort_desc(max by (partner) (rooftally_partner_waiting_tasks))', '{{partner}}']],
        }),
        linesPanel({
          title: 'Age of the oldest unfinished push',
          description:
            'For the 20 partners that have waited longest. A push whose failed bills are retried counts from its acceptance.',
          unit: 's',
          queries: [['max by (partner) (rooftally_partner_oldest_push_seconds)', '{{partner}}']],
        }),
        linesPanel({
          title: 'Stopped tasks',
          description: 'They wait until a person resumes them.',
          queries: [['max by (stage) (rooftally_tasks{status="STOPPED"})', '{{stage}}']],
        }),
        linesPanel({
          title: 'Time since the oldest stop of a task',
          unit: 's',
          alertAbove: 3_600,
          queries: [['max by (stage) (rooftally_task_oldest_stopped_seconds)', '{{stage}}']],
        }),
        linesPanel({
          title: 'Paused partners',
          queries: [['max(rooftally_partners_paused)', 'partners']],
        }),
        linesPanel({
          title: 'Waiting time of the oldest task of a paused partner',
          unit: 's',
          queries: [['max by (stage) (rooftally_paused_partner_oldest_waiting_seconds)', '{{stage}}']],
        }),
      ],
    },
    {
      title: 'Work',
      panels: [
        linesPanel({
          title: 'Completed tasks per second',
          queries: [[perSecond('rooftally_task_ends_total{end="succeeded"}', 'stage'), '{{stage}}']],
        }),
        linesPanel({
          title: 'Running tasks',
          queries: [['max by (stage) (rooftally_tasks{status="RUNNING"})', '{{stage}}']],
        }),
        linesPanel({
          title: 'Waiting time of due tasks, 95th percentile',
          unit: 's',
          queries: [[p95('rooftally_task_wait_seconds', 'stage'), '{{stage}}']],
        }),
        linesPanel({
          title: 'Duration of the final transaction of tasks, 95th percentile',
          unit: 's',
          queries: [[p95('rooftally_task_run_seconds', 'stage'), '{{stage}}']],
        }),
      ],
    },
    {
      title: 'Failures',
      panels: [
        linesPanel({
          title: 'Task runs by result, per second',
          queries: [[perSecond('rooftally_task_ends_total', 'end'), '{{end}}']],
        }),
        linesPanel({
          title: 'Failed tasks that will be retried',
          queries: [['max by (stage) (rooftally_retrying_tasks)', '{{stage}}']],
        }),
        linesPanel({
          title: 'Permanently failed tasks',
          queries: [['max by (stage) (rooftally_tasks{status="FAILED"})', '{{stage}}']],
        }),
        linesPanel({
          title: 'Tasks that wait because the database refuses their statements',
          queries: [['max by (stage) (rooftally_outage_waiting_tasks)', '{{stage}}']],
        }),
        linesPanel({
          title: 'Completed pushes per hour',
          queries: [['sum by (state) (increase(rooftally_push_completions_total[1h]))', '{{state}}']],
        }),
      ],
    },
    {
      title: 'Slots and conflicts',
      panels: [
        linesPanel({
          title: 'Slots with work',
          description:
            'Slots that run tasks, and free slots that due tasks could fill. Paused work does not count.',
          queries: [['max by (stage) (rooftally_slots_with_work)', '{{stage}}']],
        }),
        linesPanel({
          title: 'Lost slots per second',
          description:
            'Refused writes, and tasks returned to the queue. Both happen after a worker crashed, hung or lost its database connection.',
          queries: [
            ['sum(rate(rooftally_fenced_writes_total[$__rate_interval]))', 'refused writes'],
            ['sum(rate(rooftally_task_rescues_total[$__rate_interval]))', 'returned tasks'],
          ],
        }),
        linesPanel({
          title: 'Transactions repeated after a deadlock or lock timeout, per second',
          queries: [['sum(rate(rooftally_transaction_conflicts_total[$__rate_interval]))', 'conflicts']],
        }),
        linesPanel({
          title: 'Worker wake-ups after a commit, per second',
          description: 'If a wake-up fails, the scan for due work finds the task within seconds.',
          queries: [[perSecond('rooftally_wakes_total', 'outcome'), '{{outcome}}']],
        }),
        linesPanel({
          title: 'Scan for due work, mean duration',
          unit: 's',
          queries: [
            [
              'sum(rate(rooftally_scan_seconds_sum[$__rate_interval])) / sum(rate(rooftally_scan_seconds_count[$__rate_interval]))',
              'scan',
            ],
          ],
        }),
      ],
    },
  ],
});
