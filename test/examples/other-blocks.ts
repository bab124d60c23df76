/**
 * The blocks of the manual that `documents.system.test.ts` does not run against the demo as they stand. Each is named by its
 * page and a part of its text. `names.test.ts` checks the commands, flags and variables of all of them.
 */

interface OtherBlock {
  readonly page: string;
  readonly part: string;
}

const KUBERNETES = 'docs/operations/kubernetes.md';
const BACKUP = 'docs/operations/backup.md';
const DOCUMENTS_TEST = 'test/examples/documents.system.test.ts';
const OWN_SERVERS_TEST = 'test/examples/own-servers.full.test.ts';
const OFFICE_TEST = 'test/deploy/office-server.deploy.ts';
const CHART_TEST = 'test/deploy/chart.deploy.ts';

/** A test takes each of these from its page, and fills in its own addresses. */
export const RUN_BY_A_TEST: readonly (OtherBlock & { readonly test: string })[] = [
  { page: 'docs/partners/callbacks.md', part: 'standardwebhooks', test: DOCUMENTS_TEST },
  {
    page: 'docs/operations/admin-api.md',
    part: 'kind=earlier-payments',
    test: 'test/examples/changeover.system.test.ts',
  },
  ...['tokens create', 'run.mjs'].map((part) => ({
    page: 'docs/operations/own-systems.md',
    part,
    test: 'test/examples/own-systems.system.test.ts',
  })),
  { page: 'docs/operations/messages.md', part: 'ROOFTALLY_WEBHOOKS=', test: DOCUMENTS_TEST },
  { page: 'docs/operations/messages.md', part: 'test-webhooks', test: DOCUMENTS_TEST },
  {
    page: 'docs/operations/after-restore.md',
    part: 'hold-payments',
    test: 'test/backups/lost-decision.full.test.ts',
  },
  {
    page: 'docs/operations/imports.md',
    part: 'make-order.mjs',
    test: 'test/imports/first-month.full.test.ts',
  },
  {
    page: 'docs/operations/from-java.md',
    part: 'rooftally import',
    test: 'test/examples/from-java.full.test.ts',
  },
  {
    page: 'docs/operations/install.md',
    part: 'npm install',
    test: 'test/start/package-install.full.test.ts',
  },
  { page: 'docs/operations/install.md', part: 'serve --role', test: OWN_SERVERS_TEST },
  { page: BACKUP, part: 'rooftally backup', test: 'test/backups/bad-day.full.test.ts' },
  { page: BACKUP, part: 'rooftally restore', test: 'test/backups/bad-day.full.test.ts' },
  { page: 'docs/operations/keys.md', part: 'give-up-key', test: 'test/secrets/lost-key.full.test.ts' },
  { page: BACKUP, part: 'docker compose run', test: 'test/deploy/image.deploy.ts' },
  { page: BACKUP, part: 'kubectl scale', test: CHART_TEST },
  { page: BACKUP, part: 'kubectl create job', test: CHART_TEST },
  { page: BACKUP, part: 'mysqldump', test: OWN_SERVERS_TEST },
  { page: BACKUP, part: 'DROP DATABASE', test: OWN_SERVERS_TEST },
  { page: BACKUP, part: 'renumber', test: OWN_SERVERS_TEST },
  { page: 'docs/operations/unattended.md', part: 'reverse_proxy', test: OFFICE_TEST },
  { page: 'docs/operations/install.md', part: '[Service]', test: OFFICE_TEST },
  { page: KUBERNETES, part: 'CREATE USER', test: OWN_SERVERS_TEST },
  { page: KUBERNETES, part: 'kind: ScaledObject', test: 'test/monitoring/autoscaler.full.test.ts' },
  { page: KUBERNETES, part: 'create secret', test: CHART_TEST },
  ...[
    'existingSecret:',
    'certificatesSecret:',
    'workerGroups:',
    'autoscaling: { enabled:',
    'autoscaling: { external:',
    'ingress:',
    'serviceMonitor:',
  ].map((part) => ({ page: KUBERNETES, part, test: CHART_TEST })),
];

/** `translated-blocks.test.ts` checks that these pages only repeat blocks of their English pages. */
export const TRANSLATED_PAGES: readonly string[] = [
  'docs/operations/install.zh-CN.md',
  'docs/operations/backup.zh-CN.md',
  'docs/operations/own-systems.zh-CN.md',
];

const SCRIPTS =
  'They use the data folder, .stack/demo and port 8080 of the clone. start-command.system.test.ts and story.system.test.ts do the same elsewhere';

export const NOT_RUN: readonly (OtherBlock & { readonly reason: string })[] = [
  { page: 'README.md', part: 'npm run demo', reason: SCRIPTS },
  { page: 'README.zh-CN.md', part: 'npm run demo', reason: SCRIPTS },
  { page: 'docs/demo.md', part: 'npm run demo', reason: SCRIPTS },
  {
    page: 'CONTRIBUTING.md',
    part: 'checkPartnerNumber',
    reason: 'It is a part of a source file, and no program of its own',
  },
  { page: 'console/README.md', part: 'npx vite', reason: 'Both programs run until a person stops them' },
  {
    page: 'console/README.md',
    part: 'npm run screenshots',
    reason: 'The last line replaces files of the repository. The others are steps of npm test',
  },
  {
    page: 'bench/README.md',
    part: 'npm run bench -- --history 60',
    reason: 'It needs the whole machine for long. test/growth runs the same month',
  },
  {
    page: 'bench/README.md',
    part: '--checkout ../rooftally-before',
    reason: 'It needs a second checkout. test/growth runs the console’s benchmark',
  },
  {
    page: KUBERNETES,
    part: 'docker push',
    reason: 'It needs Docker and a registry. test/deploy builds with Buildah',
  },
  {
    page: KUBERNETES,
    part: 'helm upgrade',
    reason: '--wait needs a cluster with nodes. test/deploy installs the chart without it',
  },
  { page: 'docs/operations/install.md', part: 'systemd-run', reason: 'It needs a running systemd' },
  { page: KUBERNETES, part: 'kubectl logs', reason: 'It needs a cluster with nodes' },
];
