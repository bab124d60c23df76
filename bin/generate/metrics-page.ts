/** Makes docs/operations/metrics.md from the metrics that a process registers. */
import { join } from 'node:path';
import { createMonitoring, type MonitoringDependencies } from '../../src/actions/monitoring/monitoring.ts';
import { CLUSTER_GAUGES } from '../../src/telemetry/metrics/cluster-gauges.ts';

export const METRICS_PAGE = join(import.meta.dirname, '../../docs/operations/metrics.md');

const INTRODUCTION = `<!-- Made by "npm run generate" from src/telemetry/metrics/. -->
# Metrics

Every process serves its metrics at \`/metrics\`, in the format of Prometheus. They contain figures of all partners, so on the port of an API process they [need a token](monitoring.md#who-can-read-the-metrics). A port of their own (\`ROOFTALLY_METRICS_PORT\`) needs none. The [alerts](runbooks/README.md) and dashboards expect the job name \`rooftally\`.

A histogram has the series \`_bucket\`, \`_sum\` and \`_count\`. Each process also exports the usual \`process_*\` and \`nodejs_*\` metrics of prom-client.
`;

const OF_INSTALLATION =
  'Only the process that leads the scheduler exports these. After a change of the leader, they may be missing or come from two processes for some seconds, so combine them with `max`.';
const OF_PROCESS = 'Counters begin at 0 when the process starts. Sum their rates over all processes.';

interface Metric {
  readonly name: string;
  readonly type: string;
  readonly help: string;
  readonly labelNames: readonly string[];
}

export function renderMetricsPage(): string {
  // The metrics are not read, so they need no servers.
  const { registry } = createMonitoring({
    figuresEveryMs: 1,
    webhooks: [],
  } as unknown as MonitoringDependencies);
  const metrics = (registry.getMetricsAsArray() as unknown as Metric[])
    .filter(({ name }) => name.startsWith('rooftally_'))
    .sort((left, right) => (left.name < right.name ? -1 : 1));
  const isOfInstallation = ({ name }: Metric) => CLUSTER_GAUGES.some((gauge) => gauge.name === name);
  return [
    INTRODUCTION,
    section('The whole installation', OF_INSTALLATION, metrics.filter(isOfInstallation)),
    section(
      'Each process',
      OF_PROCESS,
      metrics.filter((metric) => !isOfInstallation(metric)),
    ),
  ].join('\n');
}

function section(title: string, text: string, metrics: readonly Metric[]): string {
  const rows = metrics.map(({ name, type, labelNames, help }) => {
    const labels = labelNames.map((label) => `\`${label}\``).join(', ') || '–';
    return `| \`${name}\` | ${type} | ${labels} | ${help.replaceAll('|', '\\|')} |\n`;
  });
  return `## ${title}\n\n${text}\n\n| metric | type | labels | meaning |\n|---|---|---|---|\n${rows.join('')}`;
}
