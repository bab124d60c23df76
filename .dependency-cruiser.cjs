// Who may import whom. Read by `npm run lint:imports`; test/architecture proves that it really refuses.
//
// The linter is run with bin/linter-typescript.mjs, without which it could not read TypeScript.

const parts = {
  domain: '^src/domain/',
  // The two files of the domain that say which values a setting may have.
  settingValues: '^src/domain/(clocks|webhook-kind)\\.ts$',
  queues: '^queues/',
  store: '^src/store/',
  leases: '^src/leases/',
  tasks: '^src/tasks/',
  actors: '^actors/',
  scheduler: '^src/scheduler/',
  // Code that all endpoints use; the application and its routers put the endpoints together.
  http: '^src/http/(?!.*(app|router)\\.ts$)',
  routes: '^src/http/.*(app|router)\\.ts$',
  ingest: '^src/ingest/',
  control: '^src/control/',
  api: '^src/api/',
  actions: '^src/actions/',
  files: '^src/files/',
  coverage: '^src/coverage/',
  ledger: '^src/ledger/',
  payment: '^src/payment/',
  mappings: '^src/mappings/',
  bulk: '^src/bulk/',
  invariants: '^src/invariants/',
  messages: '^src/messages/',
  console: '^src/console/',
  cli: '^src/cli/',
  metrics: '^src/metrics/',
  tracing: '^src/tracing/',
  errors: '^src/(errors|error-text|tls-fault)\\.ts$',
  clock: '^src/clock\\.ts$',
  monitoring: '^src/monitoring/',
  log: '^src/log/',
  stack: '^src/stack/',
  config: '^config/',
  main: '^src/(main|api-app)\\.ts$',
  bench: '^bench/',
  demo: '^examples/(demo|store)/',
};

const open = ['metrics', 'tracing', 'errors', 'clock'];
const engine = ['domain', 'queues', 'store', 'leases', 'tasks', ...open];
const business = [
  'actors',
  'scheduler',
  'ingest',
  'control',
  'coverage',
  'ledger',
  'payment',
  'mappings',
  'bulk',
  'invariants',
];

const operatorsApi = [
  ...engine,
  'http',
  'files',
  'actions',
  'ledger',
  'payment',
  'mappings',
  'bulk',
  'coverage',
];

/** Each part may import itself and what stands here, nothing else of ours. */
const mayImport = {
  domain: [],
  queues: ['domain', ...open],
  store: ['domain', ...open],
  leases: ['domain', ...open],
  tasks: ['domain', 'queues', 'store', 'leases', ...open],
  http: ['domain', 'store', ...open],
  ...Object.fromEntries(business.map((part) => [part, [...engine, 'http']])),
  // Tasks, operators and scans share the code that changes the ledger and the payments.
  ledger: engine,
  payment: [...engine, 'ledger'],
  mappings: [...engine, 'ledger'],
  bulk: [...engine, 'ledger', 'payment'],
  files: ['domain', ...open],
  ingest: [...engine, 'http', 'files', 'actions'],
  actions: [...engine, 'files', 'ledger', 'payment', 'mappings', 'ingest'],
  actors: [...engine, 'ledger', 'payment', 'mappings', 'bulk', 'actions'],
  // Declared routes use the code for lists and bodies in `control`, whose router mounts them.
  api: [...operatorsApi, 'control'],
  control: [...operatorsApi, 'api'],
  scheduler: [...engine, 'ledger', 'payment', 'messages'],
  invariants: engine,
  // Messages about findings name the inspection rules.
  messages: ['domain', 'store', 'invariants', ...open],
  console: [...engine, 'http', ...business],
  // Reads the figures that the metrics export.
  monitoring: [...engine, 'scheduler'],
  routes: [...engine, 'http', ...business, 'console'],
  cli: [
    ...engine,
    'http',
    ...business,
    'messages',
    'routes',
    'console',
    'stack',
    'config',
    'main',
    'actions',
  ],
  // The commands that only a clone of the repository has; `src/cli/main.ts` loads them.
  bench: [...engine, 'actors', 'invariants', 'config', 'main', 'cli', 'stack'],
  demo: [...engine, 'http', ...business, 'actions', 'cli', 'stack', 'config', 'main'],
  metrics: ['domain', 'queues', 'errors', 'clock'],
  tracing: ['domain', 'errors'],
  errors: ['domain'],
  clock: [],
  log: ['errors', 'clock'],
  stack: [],
  config: ['settingValues'],
};

const layers = Object.entries(mayImport).map(([part, others]) => ({
  name: `${part}-imports-only-its-own`,
  severity: 'error',
  comment: `${part} may import ${others.join(', ') || 'nothing of ours'}.`,
  from: {
    path: parts[part],
    // The ORM's configuration names the entities and migrations.
    ...(part === 'config' ? { pathNot: '^config/mikro-orm\\.config\\.ts$' } : {}),
    ...(part === 'cli' ? { pathNot: '^src/cli/main\\.ts$' } : {}),
  },
  to: {
    path: '^(src|queues|actors|config|test|bench|bin|examples)/',
    pathNot: [part, ...others].map((name) => parts[name]),
  },
}));

/** Only these files know these packages. */
const knowledge = [
  {
    package: 'bullmq',
    path: '^node_modules/(bullmq|@bull-board)/',
    knownBy: ['^actors/run\\.ts$', '^queues/wake\\.ts$', '^src/main\\.ts$', '^src/control/board[./]'],
  },
  {
    package: 'mikro-orm',
    path: '^node_modules/(@mikro-orm|mysql2|kysely)/',
    knownBy: ['^src/store/', '^config/mikro-orm\\.config\\.ts$'],
  },
  {
    package: 'opentelemetry',
    path: '^node_modules/@opentelemetry/',
    knownBy: ['^src/tracing/opentelemetry\\.ts$'],
  },
].map((rule) => ({
  name: `few-know-${rule.package}`,
  severity: 'error',
  from: { path: '^(src|queues|actors|config)/', pathNot: rule.knownBy },
  to: { path: rule.path },
}));

module.exports = {
  forbidden: [
    ...layers,
    ...knowledge,
    {
      name: 'orm-configuration-knows-the-store-alone',
      severity: 'error',
      from: { path: '^config/mikro-orm\\.config\\.ts$' },
      to: { path: '^(src|queues|actors|test)/', pathNot: parts.store },
    },
    {
      name: 'every-file-has-its-part',
      severity: 'error',
      comment: 'A new folder needs a line in `parts` and one in `mayImport` above.',
      from: { path: '^(src|queues|actors|config)/', pathNot: Object.values(parts) },
      to: {},
    },
    { name: 'no-circles', severity: 'error', from: {}, to: { circular: true } },
    { name: 'nothing-unresolvable', severity: 'error', from: {}, to: { couldNotResolve: true } },
    {
      name: 'production-needs-no-development-package',
      severity: 'error',
      from: { path: '^(src|queues|actors|config)/' },
      to: { dependencyTypes: ['npm-dev', 'npm-no-pkg', 'npm-unknown'] },
    },
  ],
  options: {
    tsPreCompilationDeps: true,
    doNotFollow: { path: '^node_modules/' },
    exclude: { path: '^(\\.stack|\\.git|data|coverage|console/dist|console/src/api/generated)/' },
    enhancedResolveOptions: {
      extensions: ['.ts', '.js', '.mjs', '.cjs', '.json'],
      exportsFields: ['exports'],
      conditionNames: ['node', 'import', 'require', 'default', 'types'],
    },
  },
};
