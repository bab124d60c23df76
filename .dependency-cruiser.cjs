// Who may import whom. Read by `npm run lint:imports`; test/architecture proves that it really refuses.
//
// The linter is run with bin/linter-typescript.mjs, without which it could not read TypeScript.

const { readdirSync } = require('node:fs');
const { join } = require('node:path');

const parts = {
  domain: '^src/domain/',
  errors: '^src/errors/',
  telemetry: '^src/telemetry/',
  queues: '^queues/',
  files: '^src/files/',
  store: '^src/store/',
  engine: '^src/engine/',
  http: '^src/http/',
  actions: '^src/actions/',
  actors: '^actors/',
  api: '^src/api/',
  'partner-api': '^src/partner-api/',
  control: '^src/control/',
  cli: '^src/cli/',
  stack: '^src/stack/',
  config: '^config/',
  main: '^src/(main\\.ts$|process/)',
  bench: '^bench/',
  demo: '^examples/(demo|store|generator)/',
  errands: '^examples/errands/',
};

/** Single files that a part may import without the rest of their folder. */
const files = {
  // They say which values a setting may have.
  settingValues: '^src/domain/(clocks|messages/webhook-kind|tasks/stage)\\.ts$',
  // Operators see a push in the form in which its partner sees it.
  replySchemas: '^src/partner-api/reply-schemas\\.ts$',
  // The benchmark of the console uses the tests' browser, and their invented company with its files and banks.
  browserCompany:
    '^test/(console/(chosen-files|company/(banks|company|spreadsheets))|payees/card-form|support/browser/find-browser)\\.ts$',
};

const base = ['domain', 'errors', 'telemetry', 'queues'];
const belowActions = [...base, 'files', 'store', 'engine'];
const belowApis = [...belowActions, 'actions', 'http'];
const server = [...belowApis, 'actors', 'api', 'partner-api', 'control', 'config', 'main'];

/** Each part may import itself and what stands here, nothing else of ours. */
const mayImport = {
  domain: [],
  stack: [],
  config: ['settingValues'],
  errors: base,
  telemetry: base,
  queues: base,
  files: base,
  store: base,
  engine: [...base, 'store'],
  http: [...base, 'store'],
  actions: belowActions,
  actors: [...belowActions, 'actions'],
  api: [...belowApis, 'replySchemas'],
  'partner-api': belowApis,
  control: [...belowApis, 'api', 'partner-api', 'config'],
  main: server,
  cli: [...server, 'stack'],
  // The commands that only a clone of the repository has; `src/cli/program.ts` loads them.
  bench: [...server, 'stack', 'cli', 'errands', 'browserCompany'],
  demo: [...server, 'stack', 'cli', 'errands'],
  errands: server,
};

/** The actions of a subject use those of another one only along these edges. */
const actionsMayUse = {
  pushes: ['ledger'],
  ledger: ['events', 'statements'],
  payments: ['ledger', 'stations', 'events', 'payees', 'users'],
  // A file of payees names its stations as a ledger does.
  payees: ['users', 'stations'],
  // The review of a ledger files household events.
  stations: ['household-events', 'register', 'ledger', 'statements', 'payees', 'rent-plans'],
  bank: ['payments', 'ledger', 'events', 'users', 'payees', 'stations'],
  bulk: ['ledger'],
  // A file of stations may bring plans, and a file of plans names its stations as that one does.
  'rent-plans': ['ledger', 'stations'],
  owed: ['ledger', 'pushes', 'statements', 'users'],
  partners: ['ledger'],
  // A review keeps its questions with their stations.
  // A remark also stops its owner's other roofs.
  imports: ['household-events', 'ledger', 'register', 'stations'],
  inspection: ['ledger'],
  // A village's list has the transfers of the household's page.
  reports: ['overview'],
  messages: ['inspection'],
  events: ['messages'],
  secrets: ['events', 'imports', 'payees'],
  'household-events': ['owed', 'payees', 'payments', 'register', 'stations', 'users'],
};

const layers = Object.entries(mayImport).map(([part, others]) => ({
  name: `${part}-imports-only-its-own`,
  severity: 'error',
  comment: `${part} may import ${others.join(', ') || 'nothing of ours'}.`,
  from: {
    path: parts[part],
    // The ORM's configuration names the entities and migrations.
    ...(part === 'config' ? { pathNot: '^config/mikro-orm\\.config\\.ts$' } : {}),
    ...(part === 'cli' ? { pathNot: '^src/cli/program\\.ts$' } : {}),
  },
  to: {
    path: '^(src|queues|actors|config|test|bench|bin|examples)/',
    pathNot: [part, ...others].map((name) => parts[name] ?? files[name]),
  },
}));

/** Every subject may use these files of another one. */
const sharedByActions = [
  '^src/actions/[^/]+/refusals\\.ts$',
  '^src/actions/imports/(import-kind|absent-row|screen-rows|screened-kind|unexplained-columns)\\.ts$',
];

const subjects = readdirSync(join(__dirname, 'src/actions')).map((subject) => ({
  name: 'actions-use-named-subjects',
  severity: 'error',
  comment: 'A new edge needs a line in `actionsMayUse`.',
  // The list of the kinds of import names the kinds of all subjects.
  from: { path: `^src/actions/${subject}/`, pathNot: '^src/actions/imports/kinds\\.ts$' },
  to: {
    path: parts.actions,
    pathNot: [
      ...[subject, ...(actionsMayUse[subject] ?? [])].map((name) => `^src/actions/${name}/`),
      ...sharedByActions,
    ],
  },
}));

/** Only these files know these packages. */
const knowledge = [
  {
    package: 'bullmq',
    path: '^node_modules/(bullmq|@bull-board)/',
    knownBy: ['^actors/run\\.ts$', '^queues/wake\\.ts$', '^src/control/board[./]'],
  },
  {
    package: 'mikro-orm',
    path: '^node_modules/(@mikro-orm|mysql2|kysely)/',
    knownBy: ['^src/store/', '^config/mikro-orm\\.config\\.ts$'],
  },
  {
    package: 'opentelemetry',
    path: '^node_modules/@opentelemetry/',
    knownBy: ['^src/telemetry/tracing/opentelemetry\\.ts$'],
  },
].map((rule) => ({
  name: `few-know-${rule.package}`,
  severity: 'error',
  from: { path: '^(src|queues|actors|config)/', pathNot: rule.knownBy },
  to: { path: rule.path },
}));

const RENEWING_STEPS =
  '^src/actions/ledger/(refresh-(accounts|at-once)|recheck-[\\w-]+|move-to-companies|apply-terms|write-payable)\\.ts$';

module.exports = {
  forbidden: [
    ...layers,
    ...subjects,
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
    {
      name: 'changes-call-after-change',
      severity: 'error',
      comment: 'After a write, call the function of `src/actions/ledger/after-change.ts` for its kind.',
      from: {
        path: '^(src|actors)/',
        // The stages, their retry, and the scheduler's job are the renewal itself.
        pathNot: [
          RENEWING_STEPS,
          '^src/actions/(ledger/after-change|owed/renew-stations|bulk/retry-items)\\.ts$',
          '^actors/(diff|account-shard)',
        ],
      },
      to: { path: RENEWING_STEPS },
    },
    {
      name: 'console-lacks-phone-tables',
      severity: 'error',
      comment: 'The tables of libphonenumber-js are large, so only the server reads phone numbers.',
      from: { path: '^console/src/main\\.tsx$' },
      to: { path: '^node_modules/libphonenumber-js/', reachable: true },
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
    exclude: {
      path: '^(\\.stack|\\.git|data|coverage|bench/peers/node_modules|console/dist|console/src/api/generated)/',
    },
    enhancedResolveOptions: {
      extensions: ['.ts', '.js', '.mjs', '.cjs', '.json'],
      exportsFields: ['exports'],
      conditionNames: ['node', 'import', 'require', 'default', 'types'],
    },
  },
};
