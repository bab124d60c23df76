/**
 * The services in `compose.yaml` work together: Rooftally, Prometheus, and Grafana with its data source and
 * dashboards. `test/deploy/` has the tests that need Helm or the image.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'chai';
import { parse } from 'yaml';
import { z } from 'zod';
import { METRICS_PAGE, renderMetricsPage } from '../../bin/generate/metrics-page.ts';
import { readConfig } from '../../config/config.ts';
import { environmentSchema } from '../../config/settings.ts';
import { dashboards } from '../../deploy/grafana/source/all.ts';
import { createMonitoring, type MonitoringDependencies } from '../../src/actions/monitoring/monitoring.ts';
import { createMetrics } from '../../src/telemetry/metrics/metrics.ts';
import { registerPlatform } from '../../src/telemetry/metrics/platform.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { composeConfig } from '../support/servers/docker-compose.ts';
import { promtool, RULES_FILE } from '../support/servers/prometheus.ts';

const PROJECT_FOLDER = resolve(import.meta.dirname, '../..');
const readYaml = (path: string): unknown =>
  parse(readFileSync(join(PROJECT_FOLDER, path), 'utf8'), { merge: true });

interface Service {
  readonly command?: readonly string[];
  readonly depends_on?: object;
  readonly healthcheck?: { readonly test: readonly string[] };
  readonly stop_grace_period?: string;
  readonly environment?: Readonly<Record<string, string>>;
  readonly volumes?: readonly string[];
  readonly ports?: readonly string[];
}
const { services, volumes } = readYaml('compose.yaml') as {
  volumes: object;
  services: Record<string, Service>;
};
const OUR_SERVICES = ['api', 'worker', 'scheduler'];

const prometheus = readYaml('deploy/prometheus/prometheus.yml') as {
  global: { scrape_interval: string };
  rule_files: string[];
  scrape_configs: { job_name: string; dns_sd_configs: { names: string[]; port: number }[] }[];
};

/** The fields from Grafana's documentation. Grafana ignores unknown fields, so it would not report a typing error. */
const DATASOURCES = z.strictObject({
  apiVersion: z.literal(1),
  datasources: z.tuple([
    z.strictObject({
      name: z.string(),
      uid: z.string().regex(/^[\w-]{1,40}$/),
      type: z.literal('prometheus'),
      access: z.literal('proxy'),
      url: z.url(),
      isDefault: z.literal(true),
      jsonData: z.strictObject({ timeInterval: z.string() }),
    }),
  ]),
});
const PROVIDERS = z.strictObject({
  apiVersion: z.literal(1),
  providers: z.tuple([
    z.strictObject({
      name: z.string(),
      folder: z.string(),
      type: z.literal('file'),
      allowUiUpdates: z.literal(false),
      options: z.strictObject({ path: z.string() }),
    }),
  ]),
});

/** Where a container finds a folder of the project. */
function mountOf(service: string, folder: string): string | undefined {
  const mount = services[service]!.volumes!.find((one) => one.startsWith(`./${folder}:`));
  return mount?.split(':')[1];
}

describe('deployment of the monitoring', () => {
  it('MON-7 Prometheus accepts its configuration and the rules', async () => {
    await promtool('check', 'config', join(PROJECT_FOLDER, 'deploy/prometheus/prometheus.yml'));
    expect(mountOf('prometheus', 'deploy/prometheus')).to.equal('/etc/prometheus');
    expect(prometheus.rule_files).to.deep.equal(['alerts.yml']);
    expect(services.prometheus!.command).to.include('--config.file=/etc/prometheus/prometheus.yml');
  });

  it('MON-7 Prometheus scrapes each of our services, on a port that partners cannot reach', () => {
    const [job] = prometheus.scrape_configs;
    expect(job!.job_name).to.equal('rooftally');
    const [{ names, port }] = job!.dns_sd_configs as [{ names: string[]; port: number }];
    expect(names).to.deep.equal(OUR_SERVICES);
    for (const name of OUR_SERVICES) {
      expect(services[name]!.environment!.ROOFTALLY_METRICS_PORT, name).to.equal(String(port));
      expect(
        (services[name]!.ports ?? []).filter((published) => published.endsWith(`:${port}`)),
      ).to.deep.equal([]);
    }
  });

  it('MON-7 each of our services has its role, finds MySQL and Redis, and starts after the migration', () => {
    const { MYSQL_USER, MYSQL_PASSWORD, MYSQL_DATABASE } = services.mysql!.environment!;
    for (const name of OUR_SERVICES) {
      const { command, environment, depends_on } = services[name]!;
      expect(command).to.deep.equal(['serve', '--role', name]);
      expect(environment).to.include({
        DATABASE_URL: `mysql://${MYSQL_USER}:${MYSQL_PASSWORD}@mysql:3306/${MYSQL_DATABASE}`,
        REDIS_URL: 'redis://redis:6379/0',
      });
      expect(depends_on).to.nested.include({ 'migrate.condition': 'service_completed_successfully' });
    }
    expect(services.redis!.command).to.include('noeviction');
    for (const port of Object.values(services).flatMap(({ ports = [] }) => ports))
      expect(port).to.match(/^127\.0\.0\.1:(\d+):\1$/);
  });

  it('MON-7 services wait for healthy servers, keep their data, and have the time that a stop needs', () => {
    const healthy = { condition: 'service_healthy' };
    expect(services.migrate).to.deep.include({
      command: ['migrate'],
      restart: 'no',
      depends_on: { key: { condition: 'service_completed_successfully' }, mysql: healthy },
    });
    const { MYSQL_USER, MYSQL_PASSWORD } = services.mysql!.environment!;
    expect(services.mysql!.healthcheck!.test).to.include.members([
      '--host=127.0.0.1',
      `--user=${MYSQL_USER}`,
      `--password=${MYSQL_PASSWORD}`,
    ]);
    expect(services.redis!.healthcheck!.test).to.include('ping');
    for (const name of OUR_SERVICES) {
      const { environment, depends_on, stop_grace_period } = services[name]!;
      expect(depends_on).to.deep.include({ mysql: healthy, redis: healthy });
      // A variable without a value passes on that of the shell.
      const fixed = Object.entries(environment!).filter(
        ([setting, value]) => value !== null && !setting.endsWith('_FILE'),
      );
      const { drainMs, shutdownTimeoutMs } = readConfig(Object.fromEntries(fixed));
      expect(Number.parseInt(stop_grace_period!, 10) * 1_000).to.be.above(drainMs + shutdownTimeoutMs);
    }
    const folders = {
      mysql: '/var/lib/mysql',
      redis: '/data',
      prometheus: '/prometheus',
      grafana: '/var/lib/grafana',
    };
    for (const [name, folder] of Object.entries(folders)) {
      expect(services[name]!.volumes).to.include(`${name}-data:${folder}`);
      expect(volumes).to.have.property(`${name}-data`);
    }
  });

  it('RUN-33 compose.yaml passes on every setting, except addresses, the key’s file and the name of the process', () => {
    const fixed = ['DATABASE_URL', 'REDIS_URL', 'ROOFTALLY_METRICS_PORT', 'ROOFTALLY_SECRET_KEYS_FILE'];
    const ofImage = ['ROOFTALLY_HOST', 'ROOFTALLY_PORT', 'ROOFTALLY_WORKER_NAME'];
    for (const name of [...OUR_SERVICES, 'migrate']) {
      const environment = services[name]!.environment!;
      const notPassed = Object.keys(environmentSchema.shape).filter(
        (setting) => environment[setting] !== null,
      );
      expect(notPassed, 'add a new setting to x-settings in compose.yaml').to.have.members([
        ...fixed,
        ...ofImage,
      ]);
    }
  });

  it('SEC-12 compose.yaml makes one key, which all services read from one volume and cannot change', () => {
    const file = '/keys/secret-key';
    expect(services.key).to.deep.include({
      image: 'rooftally',
      pull_policy: 'never',
      command: ['make-key', '--file', file],
      volumes: ['keys:/keys'],
    });
    expect(volumes).to.have.property('keys');
    for (const name of [...OUR_SERVICES, 'migrate', 'backup']) {
      expect(services[name]!.environment, name).to.include({ ROOFTALLY_SECRET_KEYS_FILE: file });
      expect(services[name]!.volumes, name).to.include('keys:/keys:ro');
    }
  });

  it('RUN-33 compose.yaml builds the image once, pulls none of that name, and passes on the proxy', () => {
    expect(Object.keys(services).filter((name) => 'build' in services[name]!)).to.deep.equal(['migrate']);
    for (const name of [...OUR_SERVICES, 'migrate']) {
      expect(services[name]).to.include({ image: 'rooftally', pull_policy: 'never' });
      for (const variable of ['HTTPS_PROXY', 'NO_PROXY', 'NODE_USE_ENV_PROXY', 'NODE_EXTRA_CA_CERTS'])
        expect(services[name]!.environment).to.have.property(variable, null);
    }
  });

  it('RUN-33 every service except the key and the migration starts again after a reboot', () => {
    for (const [name, service] of Object.entries(services))
      expect(service, name).to.include({
        restart: ['key', 'migrate'].includes(name) ? 'no' : 'unless-stopped',
      });
  });

  it('RUN-31 the Helm chart has the version of the package, which is the default tag of its image', () => {
    const { version } = JSON.parse(readFileSync(join(PROJECT_FOLDER, 'package.json'), 'utf8'));
    expect(readYaml('deploy/Chart.yaml')).to.include({ version, appVersion: version });
  });

  it('MON-8 docs/operations/metrics.md is up to date', () => {
    expect(readFileSync(METRICS_PAGE, 'utf8'), 'run "npm run generate"').to.equal(renderMetricsPage());
  });

  it('MON-7 services are reached where they listen, and Grafana can be read but not changed without a login', () => {
    for (const [name, port] of Object.entries({
      api: 8080,
      prometheus: 9090,
      grafana: 3000,
      mysql: 3306,
      redis: 6379,
    }))
      expect(services[name]!.ports).to.deep.equal([`127.0.0.1:${port}:${port}`]);
    expect(readFileSync(join(PROJECT_FOLDER, 'Dockerfile'), 'utf8')).to.include('ROOFTALLY_HOST=0.0.0.0');
    // Docker has no SRV records, which Prometheus asks for by default.
    expect(prometheus.scrape_configs[0]).to.nested.include({ 'dns_sd_configs[0].type': 'A' });
    expect(prometheus.scrape_configs[0]).to.not.have.any.keys('metrics_path', 'scheme');
    expect(services.grafana!.environment).to.include({
      GF_AUTH_ANONYMOUS_ENABLED: 'true',
      GF_AUTH_ANONYMOUS_ORG_ROLE: 'Viewer',
      GF_PLUGINS_PREINSTALL_AUTO_UPDATE: 'false',
    });
    const uids = Object.values(dashboards).map(({ uid }) => uid);
    expect(new Set(uids).size).to.equal(uids.length);
  });

  it('MON-7 Grafana finds its data source and its dashboards', () => {
    const {
      datasources: [source],
    } = DATASOURCES.parse(readYaml('deploy/grafana/provisioning/datasources/prometheus.yaml'));
    expect(new URL(source.url)).to.include({ hostname: 'prometheus', port: '9090' });
    expect(source.jsonData.timeInterval).to.equal(prometheus.global.scrape_interval);
    const {
      providers: [provider],
    } = PROVIDERS.parse(readYaml('deploy/grafana/provisioning/dashboards/rooftally.yaml'));
    expect(mountOf('grafana', 'deploy/grafana/provisioning')).to.equal('/etc/grafana/provisioning');
    expect(mountOf('grafana', 'deploy/grafana/dashboards')).to.equal(provider.options.path);
    expect(readdirSync(join(PROJECT_FOLDER, 'deploy/grafana/dashboards')).sort()).to.deep.equal(
      Object.keys(dashboards)
        .map((name) => `${name}.json`)
        .sort(),
    );
  });

  for (const [name, { uid, templating, panels = [] }] of Object.entries(dashboards))
    it(`MON-7 the dashboard "${name}" has valid ids, queries and variables`, () => {
      expect(uid).to.match(/^[\w-]{1,40}$/);
      const variables = (templating?.list ?? []).map((variable) => `$${variable.name}`);
      const ids = panels.map(({ id }) => id);
      expect(new Set(ids)).to.have.property('size', ids.length);
      for (const panel of panels) {
        const { x, w } = panel.gridPos!;
        // Grafana's grid has 24 columns.
        expect(x + w, panel.title).to.be.at.most(24);
        if (!('targets' in panel)) continue;
        expect(variables).to.include(panel.datasource?.uid);
        const targets = panel.targets as unknown as { refId: string; expr: string }[];
        expect(targets.map(({ refId }) => refId)).to.deep.equal(
          ['A', 'B', 'C', 'D'].slice(0, targets.length),
        );
        for (const { expr } of targets)
          expect(expr.match(/\$\w+/g) ?? []).to.satisfy((used: string[]) =>
            used.every((variable) => variable === '$__rate_interval' || variables.includes(variable)),
          );
      }
    });

  it('MON-5 MON-6 every metric that a dashboard or an alert uses is exported', () => {
    const { registry } = createMonitoring({
      figuresEveryMs: 1,
      webhooks: [],
    } as unknown as MonitoringDependencies);
    const exported = registry
      .getMetricsAsArray()
      .flatMap(({ name }) => [name, ...['bucket', 'count', 'sum'].map((part) => `${name}_${part}`)]);
    const read = `${JSON.stringify(dashboards)}${readFileSync(RULES_FILE, 'utf8')}`.match(
      /\brooftally_\w+/g,
    )!;
    expect(read.length).to.be.above(50);
    expect([...new Set(read)].filter((name) => !exported.includes(name))).to.deep.equal([]);
  });

  describe('the queries of the panels', () => {
    const queries = Object.values(dashboards)
      .flatMap(({ panels = [] }) => panels)
      .flatMap((panel) => ('targets' in panel ? (panel.targets as unknown as { expr: string }[]) : []))
      .map(({ expr }) => expr);

    it('MON-6 the files that Grafana reads contain these queries', () => {
      const files = Object.keys(dashboards).map((name) =>
        readFileSync(join(PROJECT_FOLDER, `deploy/grafana/dashboards/${name}.json`), 'utf8'),
      );
      expect(
        [...files.join().matchAll(/"expr": (".*")/g)].map(([, text]) => JSON.parse(text!)),
      ).to.deep.equal(queries);
    });

    it('MON-6 counters are summed over the processes; other figures are not, because two processes may export the same', () => {
      for (const query of queries)
        for (const { 0: name, index } of query.matchAll(/rooftally_\w+/g)) {
          // The functions around the metric: `sum by (stage) (rate(rooftally_…` gives `sum(rate(`.
          const before = query.slice(0, index).replaceAll(/ by \(.*?\) /g, '');
          if (/_(total|bucket|sum|count)$/.test(name))
            expect(before, query).to.match(/sum\((rate|increase)\($/);
          else if (name.endsWith('_up')) expect(before, query).to.equal('min(');
          else if (!/event_loop|database_connection/.test(name)) expect(before, query).to.match(/max\($/);
        }
    });

    it('MON-6 queries select only label values that occur, and metrics of Node that are exported', async () => {
      const { registry, figures } = createMetrics({ readLeadership: async () => 'own', onWarning: () => {} });
      const isUp = async () => true;
      registerPlatform(registry, {
        isDatabaseUp: isUp,
        isRedisUp: isUp,
        readPool: async () => ({ used: 0, free: 0, max: 0, waiting: 0 }),
      });
      const times = { oldestS: 0, pausedOldestS: 0, pausedS: 0, outageS: 0, stoppedS: 0 };
      figures.update({
        stages: [
          {
            stage: 's',
            taskType: 't',
            waiting: 0,
            running: 0,
            failed: 0,
            retrying: 0,
            stopped: 0,
            slotsWithWork: 0,
            outageTasks: 0,
            ...times,
          },
        ],
        month: {
          month: 'm',
          received: [],
          stuck: [
            { code: 'FAILED', bills: 0, rent: 0 },
            { code: 'MISSING', bills: 0, rent: 0 },
          ],
        },
      });
      const exported = `${await registry.metrics()}\nup 1`;
      for (const [selector, name, label] of queries.join().matchAll(/(\w+)\{(\w+="[^"]*")\}/g)) {
        // Prometheus itself adds `up` and the label `job`.
        const series = label === 'job="rooftally"' ? `^${name} ` : `^${name}{.*${label}`;
        expect(new RegExp(series, 'm').test(exported), selector).to.equal(true);
      }
    });

    it('MON-6 a single bar has its name, yuan are not abbreviated, and only times are shown in seconds', () => {
      for (const panel of Object.values(dashboards).flatMap(({ panels = [] }) => panels)) {
        if (!('targets' in panel)) continue;
        const shown = panel.fieldConfig!.defaults;
        if (panel.type === 'bargauge')
          expect(JSON.stringify(panel.fieldConfig), panel.title).to.contain('displayName');
        for (const { expr } of panel.targets as unknown as { expr: string }[]) {
          if (expr.includes('_yuan')) expect(shown, expr).to.include({ unit: 'locale', decimals: 2 });
          if (shown.unit === 's') expect(expr).to.contain('_seconds');
        }
      }
    });

    it('MON-6 each panel has a query, whose series are those that its legend names', () => {
      for (const panel of Object.values(dashboards).flatMap(({ panels = [] }) => panels)) {
        if (panel.type === 'row') continue;
        const { targets } = panel as unknown as { targets: { expr: string; legendFormat?: string }[] };
        expect(targets, panel.title).to.not.have.length(0);
        for (const { expr, legendFormat = '' } of targets) {
          // A legend such as `{{stage}}` needs a query that groups by this label. Without a label there must be one
          // series, and with `{{instance}}` one for each process. `le` is the bucket label of a histogram.
          const label = /{{(\w+)}}/.exec(legendFormat)?.[1];
          if (label === undefined) expect(expr).to.match(/^(sum|min|max)\(/);
          else if (label === 'instance') expect(expr).to.not.match(/\b(sum|min|max)\b/);
          else expect(expr).to.match(new RegExp(`by \\((le, )?${label}\\)`));
          if (expr.includes('month_received')) expect(expr).to.match(/max by \(.*part\)/);
        }
      }
    });

    it('MON-6 queries group and select only by labels that their metric has', () => {
      const { registry } = createMonitoring({
        figuresEveryMs: 1,
        webhooks: [],
      } as unknown as MonitoringDependencies);
      for (const query of queries) {
        const name = /rooftally_\w+/.exec(query)?.[0].replace(/_(bucket|sum|count)$/, '');
        if (name === undefined) continue;
        const { labelNames } = registry.getSingleMetric(name) as unknown as { labelNames: string[] };
        const used = [...query.matchAll(/by \((.*?)\)|(\w+)=/g)].flatMap(([, groups, one]) =>
          (groups ?? one!).split(', '),
        );
        expect([...labelNames, 'le'], query).to.include.members(used);
        expect(used.includes('le'), query).to.equal(query.includes('_bucket'));
      }
    });
  });

  if (FULL_RUN)
    it('MON-7 Docker Compose accepts compose.yaml', async () => {
      expect(Object.keys((await composeConfig(PROJECT_FOLDER)).services).sort()).to.deep.equal(
        Object.keys(services).sort(),
      );
    });
});
