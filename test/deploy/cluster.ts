/**
 * A real Kubernetes API server on loopback, with Helm and kubectl, which treat its warnings as errors. It has no
 * controllers and no nodes: `pods.ts` starts the processes.
 */
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFreePort, LOOPBACK } from '../../src/stack/ports.ts';
import { startOnFreePort } from '../../src/stack/server.ts';
import { runShell } from '../support/servers/shell.ts';
import { until } from '../support/system/rooftally.ts';
import { DEPLOY_FOLDER, fromCondaForge, log, run } from './programs.ts';

const FOLDER = join(DEPLOY_FOLDER, 'cluster');
const KUBECONFIG = join(FOLDER, 'kubeconfig');
/** The first package names the folder of all, so a download with Helm 3 is not taken for this one. */
const PACKAGES = ['kubernetes-helm=4.2', 'kubernetes-server=1.34', 'kubernetes-client=1.34', 'etcd=3.4'];
const NAMESPACE = 'settlement';
const START_DEADLINE_MS = 180_000;

export interface Cluster {
  /** Runs Helm with these values, and returns its output. */
  helm(args: readonly string[], values?: object): Promise<string>;
  /** @param input a manifest for `--filename=-` */
  kubectl(args: readonly string[], input?: object | string): Promise<string>;
  /** Runs lines of the manual, which find both clients on their PATH. */
  shell(script: string): Promise<string>;
  list<Item>(kind: string, ...options: string[]): Promise<Item[]>;
  stop(): Promise<void>;
}

/** Both clients work in a namespace that enforces the Pod Security Standard "restricted". */
export async function startCluster(): Promise<Cluster> {
  const programs = join(await fromCondaForge(...PACKAGES), 'bin');
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true, mode: 0o700 });
  // No variable of the developer may lead the clients to another cluster.
  const env = { HOME: FOLDER, KUBECONFIG };
  const kubectl: Cluster['kubectl'] = async (args, input = '') => {
    const text = typeof input === 'string' ? input : JSON.stringify(input);
    return (await run(join(programs, 'kubectl'), ['--warnings-as-errors', ...args], { env, input: text }))
      .stdout;
  };
  const helm: Cluster['helm'] = async (args, values) => {
    const withValues = values === undefined ? args : [...args, '--values=-'];
    const { stdout, stderr } = await run(join(programs, 'helm'), withValues, {
      env,
      input: JSON.stringify(values),
    });
    // Helm has no option for this. It prints the server's warnings, and nothing else, to standard error.
    if (stderr !== '') throw new Error(`Helm warns: ${stderr}`);
    return stdout;
  };

  const etcd = await startEtcd(programs);
  const apiServer = await startApiServer(programs, etcd.port, () => kubectl(['get', '--raw=/readyz']));
  await kubectl(['create', 'namespace', NAMESPACE]);
  const restricted = ['enforce', 'warn'].map((mode) => `pod-security.kubernetes.io/${mode}=restricted`);
  await kubectl(['label', 'namespace', NAMESPACE, ...restricted]);
  // In a whole cluster, a controller creates it.
  await kubectl(['create', 'serviceaccount', 'default']);
  return {
    helm,
    kubectl,
    shell: (script) => runShell(script, { cwd: FOLDER, programs, environment: env }),
    list: async (kind, ...options) =>
      JSON.parse(await kubectl(['get', kind, '--output=json', ...options])).items,
    stop: async () => {
      await apiServer.kill();
      await etcd.kill();
    },
  };
}

async function startEtcd(programs: string) {
  const peer = `http://${LOOPBACK}:${await findFreePort()}`;
  return startServer(
    programs,
    'etcd',
    (port) => [
      `--data-dir=${FOLDER}/etcd`,
      `--listen-client-urls=http://${LOOPBACK}:${port}`,
      `--advertise-client-urls=http://${LOOPBACK}:${port}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=default=${peer}`,
    ],
    (port) => fetch(`http://${LOOPBACK}:${port}/health`),
  );
}

function startApiServer(programs: string, etcdPort: number, askReady: () => Promise<unknown>) {
  const token = randomBytes(16).toString('hex');
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  writeFileSync(`${FOLDER}/accounts.key`, privateKey.export({ type: 'pkcs1', format: 'pem' }));
  writeFileSync(`${FOLDER}/tokens.csv`, `${token},tester,1,system:masters\n`);
  const argumentsFor = (port: number) => {
    writeKubeconfig(port, token);
    return [
      `--etcd-servers=http://${LOOPBACK}:${etcdPort}`,
      `--bind-address=${LOOPBACK}`,
      `--advertise-address=${LOOPBACK}`,
      `--secure-port=${port}`,
      '--endpoint-reconciler-type=none',
      `--cert-dir=${FOLDER}`,
      `--token-auth-file=${FOLDER}/tokens.csv`,
      '--authorization-mode=RBAC',
      `--service-account-key-file=${FOLDER}/accounts.key`,
      `--service-account-signing-key-file=${FOLDER}/accounts.key`,
      `--service-account-issuer=https://${LOOPBACK}:${port}`,
      '--service-cluster-ip-range=10.96.0.0/24',
    ];
  };
  return startServer(programs, 'kube-apiserver', argumentsFor, askReady);
}

function writeKubeconfig(port: number, token: string): void {
  const cluster = {
    server: `https://${LOOPBACK}:${port}`,
    'certificate-authority': `${FOLDER}/apiserver.crt`,
  };
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster }],
    users: [{ name: 'test', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test', namespace: NAMESPACE } }],
    'current-context': 'test',
  };
  writeFileSync(KUBECONFIG, JSON.stringify(config), { mode: 0o600 });
}

/** @param askReady fails until the server is ready */
function startServer(
  programs: string,
  name: string,
  argumentsFor: (port: number) => string[],
  askReady: (port: number) => Promise<unknown>,
) {
  const files = { pidFile: `${FOLDER}/${name}.pid`, logFile: `${FOLDER}/${name}.log`, folder: FOLDER };
  return startOnFreePort((port) => ({
    name,
    port,
    log,
    command: { executable: join(programs, name), args: argumentsFor(port), ...files },
    whenReady: async (signal) => {
      await until(name, START_DEADLINE_MS, async () => {
        signal.throwIfAborted();
        return askReady(port).catch(() => null);
      });
    },
  }));
}
