/** The Helm chart in a real API server, and the processes of its pods. */

import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { parse } from 'yaml';
import { dashboards } from '../../deploy/grafana/source/all.ts';
import { withStore } from '../../src/cli/database.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { MONITORING_CONNECTIONS } from '../../src/process/parts.ts';
import { blocksOf, getBlock } from '../support/checks/pages.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { type Authority, makeAuthority } from '../support/servers/certificates.ts';
import { RULES_FILE } from '../support/servers/prometheus.ts';
import { ADMIN_TOKEN, askControl, until } from '../support/system/rooftally.ts';
import { type Cluster, startCluster } from './cluster.ts';
import { payFirstMonth, warningsIn } from './first-month.ts';
import { getImage } from './image.ts';
import { type Labels, type Pod, runHook, startPod, type Workload } from './pods.ts';
import { refusalOf } from './programs.ts';
import { mysql, type Servers, startServers } from './servers.ts';

const CHART = './deploy';
const REQUIRED = {
  image: { repository: 'registry.example.com/rooftally' },
  existingSecret: 'rooftally',
  mysql: { maxConnections: 400 },
};
const GROUPS = {
  imports: ['import', 'mapping-import'],
  payments: ['payment-submit', 'lock-release', 'session-cleanup'],
};
const ALL_OPTIONS = {
  ...REQUIRED,
  certificatesSecret: 'certificates',
  settings: {
    ROOFTALLY_DATABASE_CA_FILE: '/etc/rooftally/certificates/mysql.pem',
    ROOFTALLY_PUSH_BYTES_MAX: 536_870_912,
    ROOFTALLY_RETENTION_ENABLED: false,
  },
  api: { replicas: 1 },
  scheduler: { replicas: 1 },
  worker: { databasePool: 16, autoscaling: { enabled: true, minReplicas: 1, maxReplicas: 3 } },
  workerGroups: {
    imports: { stages: GROUPS.imports, replicas: 1, databasePool: 10, autoscaling: { enabled: false } },
    payments: { stages: GROUPS.payments, autoscaling: { maxReplicas: 2 } },
  },
  image: { ...REQUIRED.image, tag: '1', pullSecrets: ['registry'] },
  backup: { existingClaim: 'backups' },
  podAnnotations: { team: 'finance' },
  nodeSelector: { pool: 'general' },
  tolerations: [{ key: 'dedicated', operator: 'Exists' }],
  ingress: { enabled: true, className: 'public', host: 'rooftally.example.com', tlsSecret: 'tls' },
  serviceMonitor: { enabled: true, labels: { release: 'prometheus' } },
  alerts: { enabled: true },
  dashboards: { enabled: true },
};

const matches = (labels: Labels, selector: Labels) =>
  Object.entries(selector).every(([name, value]) => labels[name] === value);

describe('the Helm chart', () => {
  let cluster: Cluster;

  before(async () => {
    cluster = await startCluster();
    // Only the names of the Prometheus Operator's kinds: its schemas are not checked.
    for (const kind of ['ServiceMonitor', 'PrometheusRule']) {
      const [group, plural] = ['monitoring.coreos.com', `${kind.toLowerCase()}s`];
      const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
      const versions = [{ name: 'v1', served: true, storage: true, schema }];
      await cluster.kubectl(['create', '--filename=-'], {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: `${plural}.${group}` },
        spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
      });
    }
    await cluster.kubectl(['wait', '--for=condition=Established', 'customresourcedefinitions', '--all']);
  });
  after(() => cluster?.stop());

  describe('values', () => {
    const render = (values: object) =>
      cluster.helm(['template', 'rooftally', CHART], { ...REQUIRED, ...values });
    const submit = (manifest: string) =>
      cluster.kubectl(['create', '--dry-run=server', '--validate=strict', '--filename=-'], manifest);

    it('RUN-31 the API server accepts the defaults and all options without a warning', async () => {
      for (const values of [REQUIRED, ALL_OPTIONS]) {
        await cluster.helm(['lint', '--strict', CHART], values);
        expect(await submit(await render(values))).to.contain('deployment.apps/rooftally-api created');
      }
    });

    it("RUN-31 the API server accepts the manual's Secret, and each of its examples of values", async () => {
      const page = 'docs/operations/kubernetes.md';
      expect(await cluster.shell(getBlock(page, 'create secret'))).to.contain('secret/rooftally created');
      await cluster.kubectl(['delete', 'secret', 'rooftally']);
      const scaledObject = getBlock(page, 'kind: ScaledObject');
      for (const { text } of blocksOf(page).filter(
        (one) => one.language === 'yaml' && one.text !== scaledObject,
      ))
        expect(await submit(await render(parse(text))), text).to.contain(
          'deployment.apps/rooftally-api created',
        );
    });

    it('RUN-31 the same check refuses a Deployment that is not "restricted"', async () => {
      const lax = (await render({})).replace(
        'allowPrivilegeEscalation: false',
        'allowPrivilegeEscalation: true',
      );
      expect(await refusalOf(submit(lax))).to.contain('would violate PodSecurity');
    });

    it('RUN-32 the connections of all pods count, with the autoscaler at its limit and during an upgrade', async () => {
      const pods = (count: number, pool: number) => 2 * count * (pool + MONITORING_CONNECTIONS);
      const [migration, reserved] = [4, 20];
      const needed =
        pods(1, 32) + pods(1, 10) + pods(3, 16) + pods(1, 10) + pods(2, 16) + migration + reserved;
      await render({ ...ALL_OPTIONS, mysql: { maxConnections: needed } });
      expect(await refusalOf(render({ ...ALL_OPTIONS, mysql: { maxConnections: needed - 1 } })))
        .to.contain(`can need ${needed} connections`)
        .and.to.contain('worker-payments 4 x 19');
    });

    it('RUN-32 the pods of an outside autoscaler count at its limit', async () => {
      const worker = { autoscaling: { external: true, maxReplicas: 9 } };
      expect(await refusalOf(render({ worker }))).to.contain('worker 18 x 35');
    });

    const autoscaling = { enabled: true };
    for (const [mistake, values, advice] of [
      ['no image', { image: {} }, 'Set image.repository'],
      ['no Secret', { existingSecret: '' }, 'Set existingSecret'],
      ['no limit of connections', { mysql: {} }, 'Set mysql.maxConnections'],
      ['a pool that evades the count', { settings: { ROOFTALLY_DATABASE_POOL: 99 } }, 'use databasePool'],
      ['a secret among the settings', { settings: { ROOFTALLY_ADMIN_TOKEN: 'x' } }, 'move it to the Secret'],
      ['a misspelt value', { worker: { replica: 3 } }, 'replica'],
      ['a group without stages', { workerGroups: { imports: { replicas: 1 } } }, 'stages'],
      ['an ingress without a host', { ingress: { enabled: true } }, 'Set ingress.host'],
      [
        'an autoscaler without a request',
        { api: { autoscaling, resources: { requests: null } } },
        'requests.cpu',
      ],
      ['two autoscalers', { worker: { autoscaling: { ...autoscaling, external: true } } }, 'two autoscalers'],
      ['a long name', { fullnameOverride: 'a'.repeat(40) }, 'more than 43 characters'],
    ] as const)
      it(`RUN-32 values that cannot work are refused: ${mistake}`, async () => {
        expect(await refusalOf(render(values))).to.contain(advice);
      });
  });

  describe('an upgrade after something else has scaled the workers', () => {
    const external = parse(getBlock('docs/operations/kubernetes.md', 'autoscaling: { external:'));
    const deploy = (tag: string, values: object, ...options: string[]) =>
      cluster.helm(['upgrade', '--install', 'scaled', CHART, '--no-hooks', ...options], {
        ...REQUIRED,
        image: { ...REQUIRED.image, tag },
        ...values,
      });
    const WORKER = 'deployment/scaled-rooftally-worker';
    // An autoscaler writes to the same subresource.
    const scaleTo = (replicas: number) => cluster.kubectl(['scale', WORKER, `--replicas=${replicas}`]);
    const readWorker = async () => {
      const { replicas, template } = JSON.parse(await cluster.kubectl(['get', WORKER, '--output=json'])).spec;
      return { replicas, tag: template.spec.containers[0].image.split(':')[1] };
    };
    afterEach(() => cluster.helm(['uninstall', 'scaled', '--no-hooks']));

    it("RUN-31 with the manual's values for KEDA, it changes the image and keeps the number of pods", async () => {
      await deploy('1', external);
      await scaleTo(3);
      await deploy('2', external);
      expect(await readWorker()).to.deep.equal({ replicas: 3, tag: '2' });
      expect(await cluster.list('horizontalpodautoscalers')).to.deep.equal([]);
    });

    for (const [remedy, values, options, replicas] of [
      ['autoscaling.external', external, [], 3],
      ['--force-conflicts', {}, ['--force-conflicts'], 2],
    ] as const)
      it(`RUN-31 with fixed replicas it fails with a conflict, which ${remedy} ends`, async () => {
        await deploy('1', {});
        await scaleTo(3);
        expect(await refusalOf(deploy('2', {}))).to.match(/conflict.*\.spec\.replicas/s);
        expect(await readWorker()).to.deep.equal({ replicas: 3, tag: '1' });
        await deploy('2', values, ...options);
        expect(await readWorker()).to.deep.equal({ replicas, tag: '2' });
      });
  });

  describe('a release', () => {
    let authority: Authority;
    let servers: Servers;
    let migrated: string;
    const pods: Pod[] = [];
    const podOf = (component: string) =>
      pods.find(({ labels }) => labels['app.kubernetes.io/component'] === component)!;
    const deploy = (values: object) => cluster.helm(['upgrade', '--install', 'rooftally', CHART], values);

    before(async () => {
      await getImage();
      authority = makeAuthority();
      const { certFile, keyFile } = authority.sign('mysql', { ip: ['127.0.0.1'] });
      const tls = { 'ssl-ca': authority.caFile, 'ssl-cert': certFile, 'ssl-key': keyFile };
      servers = await startServers(await mysql('8.4'), tls);
      const secrets = {
        rooftally: {
          ...servers.addresses,
          ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
          ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
        },
        certificates: { 'mysql.pem': readFileSync(authority.caFile, 'utf8') },
      };
      for (const [name, stringData] of Object.entries(secrets))
        await cluster.kubectl(['create', '--filename=-'], {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name },
          stringData,
        });

      const installed = deploy(ALL_OPTIONS);
      migrated = await runHook(cluster, installed);
      await installed.catch((error: Error) => Promise.reject(new Error(`${error.message}\n${migrated}`)));
      for (const deployment of await cluster.list<Workload>('deployments'))
        pods.push(await startPod(cluster, deployment));
      for (const pod of pods) await pod.untilReady();
    });
    after(async () => {
      await Promise.all(pods.map((pod) => pod.stop('SIGKILL')));
      await servers?.stop();
      authority?.remove();
    });

    it('RUN-31 the hook migrates the schema, and no secret is among the objects of the release', async () => {
      expect(migrated).to.match(/^migrated /);
      for (const pod of pods) expect(pod.output()).not.to.contain('"migrated"');
      const release = await cluster.helm(['get', 'all', 'rooftally']);
      for (const secret of [ADMIN_TOKEN, TEST_KEYS_SETTING, ...Object.values(servers.addresses)])
        expect(release).not.to.contain(secret);
      for (const { spec } of pods)
        expect(spec.containers[0].securityContext.readOnlyRootFilesystem).to.equal(true);
      expect(podOf('api').output()).to.contain('https://rooftally.example.com/admin/first-account?');
    });

    it('RUN-30 RUN-31 the pods pay a first month, each group of workers with its own stages', async () => {
      await payFirstMonth(podOf('api').urlOf('http'), servers.addresses);
      const tasks = await withStore(
        { databaseUrl: servers.addresses.DATABASE_URL, databaseTls: null },
        async (store) => {
          await assertNoFindings(store);
          return listTasks(store, { status: TaskStatus.SUCCESS });
        },
      );
      expect(tasks.map(({ stage }) => stage)).to.include.members([
        'import',
        'bill-station',
        'payment-submit',
      ]);
      for (const { stage, worker } of tasks) {
        const group = Object.entries(GROUPS).find(([, stages]) => stages.includes(stage))?.[0];
        expect(worker, stage).to.equal(podOf(group === undefined ? 'worker' : `worker-${group}`).name);
      }
      expect(pods.flatMap((pod) => warningsIn(pod.output()))).to.deep.equal([]);
    });

    it('RUN-31 the ingress leads to the API alone, and Prometheus to the metrics of every pod', async () => {
      type Service = { spec: { selector: Labels; ports: [{ name: string; targetPort: string }] } };
      const targetsOf = ({ spec: { selector, ports } }: Service, portName: string) => {
        expect(ports.map(({ name }) => name)).to.deep.equal([portName]);
        return pods
          .filter(({ labels }) => matches(labels, selector))
          .map((pod) => pod.urlOf(ports[0].targetPort));
      };
      const read = async (...args: string[]) =>
        JSON.parse(await cluster.kubectl(['get', ...args, '--output=json']));

      const { name, port } = (await read('ingress', 'rooftally')).spec.rules[0].http.paths[0].backend.service;
      const api = podOf('api').urlOf('http');
      expect(targetsOf(await read('service', name), port.name)).to.deep.equal([api]);
      expect((await fetch(`${api}/metrics`)).status).to.equal(404);

      const { selector, endpoints } = (await read('servicemonitor', 'rooftally')).spec;
      expect(endpoints[0].relabelings).to.deep.include({
        action: 'replace',
        targetLabel: 'job',
        replacement: 'rooftally',
      });
      const labels = Object.entries(selector.matchLabels).map((label) => label.join('='));
      const services = await cluster.list<Service>('services', `--selector=${labels.join()}`);
      const pools: number[] = [];
      for (const url of services.flatMap((service) => targetsOf(service, endpoints[0].port))) {
        const metrics = await (await fetch(`${url}/metrics`)).text();
        pools.push(Number(/^rooftally_database_connections_max (\d+)/m.exec(metrics)![1]));
      }
      expect(pools).to.have.members([32, 10, 16, 10, 16]);

      expect((await read('prometheusrule', 'rooftally')).spec).to.deep.equal(
        parse(readFileSync(RULES_FILE, 'utf8')),
      );
      const { data } = await read('configmap', 'rooftally-dashboards');
      for (const [file, dashboard] of Object.entries(dashboards))
        expect(JSON.parse(data[`rooftally-${file}.json`])).to.deep.equal(
          JSON.parse(JSON.stringify(dashboard)),
        );
    });

    it('RUN-31 each pod has one disruption budget, and only the chosen Deployments have an autoscaler', async () => {
      const budgets = await cluster.list<{ spec: { selector: { matchLabels: Labels } } }>(
        'poddisruptionbudgets',
      );
      for (const { name, labels } of pods)
        expect(
          budgets.filter(({ spec }) => matches(labels, spec.selector.matchLabels)),
          name,
        ).to.have.length(1);
      type Autoscaler = { spec: { scaleTargetRef: { name: string }; maxReplicas: number } };
      const autoscalers = await cluster.list<Autoscaler>('horizontalpodautoscalers');
      expect(autoscalers.map(({ spec }) => [spec.scaleTargetRef.name, spec.maxReplicas])).to.deep.equal([
        ['rooftally-worker', 3],
        ['rooftally-worker-payments', 2],
      ]);
    });

    it("RUN-31 an upgrade with a wrong setting changes nothing; a correct one keeps the autoscaler's replicas", async () => {
      const readWorker = async () =>
        (await cluster.list<Workload>('deployments')).find(
          ({ metadata }) => metadata.name === 'rooftally-worker',
        )!.spec;
      const upgradeWith = (setting: object) =>
        deploy({ ...ALL_OPTIONS, settings: { ...ALL_OPTIONS.settings, ...setting } });
      await cluster.kubectl(['scale', 'deployment/rooftally-worker', '--replicas=3']);
      const before = await readWorker();

      const wrong = upgradeWith({ ROOFTALLY_LOG_LEVL: 'warn' });
      expect(await runHook(cluster, wrong)).to.contain('did you mean ROOFTALLY_LOG_LEVEL');
      expect(await refusalOf(wrong)).to.contain('pre-upgrade hooks failed');
      expect(await readWorker()).to.deep.equal(before);

      const correct = upgradeWith({ ROOFTALLY_LOG_LEVEL: 'warn' });
      expect(await runHook(cluster, correct)).to.contain('up to date');
      await correct;
      const { replicas, template } = await readWorker();
      expect(replicas).to.equal(3);
      expect(template.spec.containers[0].env).to.deep.include({ name: 'ROOFTALLY_LOG_LEVEL', value: 'warn' });
    });

    it('RUN-31 ENG-11 after SIGTERM the API still serves but is not ready, and all pods end within their grace period', async () => {
      const api = podOf('api').urlOf('http');
      const ends = pods.map(async (pod) => {
        // The kubelet does the same.
        const kill = setTimeout(() => pod.stop('SIGKILL'), pod.spec.terminationGracePeriodSeconds * 1_000);
        return pod.stop('SIGTERM').finally(() => clearTimeout(kill));
      });
      await until(
        'the API to drain',
        5_000,
        async () => (await fetch(`${api}/readyz`)).status === 503 || null,
      );
      expect((await askControl(api, 'GET', '/partners')).status).to.equal(200);
      expect(await Promise.all(ends)).to.deep.equal(pods.map(() => 0));
    });

    it('RUN-31 BAK-5 the CronJob backs up the database over TLS, and the manual’s job restores it', async () => {
      type CronJob = Pick<Workload, 'metadata'> & { spec: { jobTemplate: Pick<Workload, 'spec'> } };
      const [cronJob] = await cluster.list<CronJob>('cronjobs');
      const { spec } = cronJob!.spec.jobTemplate;
      expect(spec.activeDeadlineSeconds).to.equal(6 * 3_600);
      const backup = await startPod(cluster, { metadata: cronJob!.metadata, spec });
      expect(await backup.exited, backup.output()).to.equal(0);
      const [, file] = /The backup is in \/backups\/(rooftally-\S+-daily-\S+)/.exec(backup.output())!;

      const page = 'docs/operations/backup.md';
      await cluster.shell(getBlock(page, 'kubectl scale'));
      for (const deployment of await cluster.list<Workload>('deployments'))
        expect(deployment.spec.replicas).to.equal(0);
      await Promise.all(pods.map((pod) => pod.stop('SIGTERM')));
      await cluster.shell(getBlock(page, 'kubectl create job', { '<file>': file! }));
      const jobs = await cluster.list<Workload>('jobs');
      const restore = await startPod(
        cluster,
        jobs.find(({ metadata }) => metadata.name === 'rooftally-restore')!,
      );
      expect(await restore.exited, restore.output()).to.equal(0);
      expect(restore.output()).to.contain('The former data is kept in /backups/');
    });
  });
});
