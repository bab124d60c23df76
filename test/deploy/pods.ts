/**
 * Does the part of controllers and nodes: makes pods from the templates that the API server holds, and runs them in
 * the image, with their Secrets and volumes.
 */
import { chmodSync, chownSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../support/system/rooftally.ts';
import type { Cluster } from './cluster.ts';
import { type Container, startContainer } from './container.ts';
import { getImage } from './image.ts';
import { DEPLOY_FOLDER } from './programs.ts';

export type Labels = Readonly<Record<string, string>>;

interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string };
}

/** The fields of a Deployment or Job that the tests read. */
export interface Workload {
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly replicas?: number;
    readonly activeDeadlineSeconds?: number;
    readonly template: { readonly metadata: { readonly labels: Labels }; readonly spec: PodSpec };
  };
}

interface PodSpec {
  readonly terminationGracePeriodSeconds: number;
  readonly securityContext: {
    readonly runAsUser: number;
    readonly runAsGroup: number;
    readonly fsGroup?: number;
  };
  readonly volumes: readonly {
    name: string;
    secret?: { secretName: string };
    persistentVolumeClaim?: { claimName: string };
  }[];
  readonly containers: readonly [
    {
      readonly args: readonly string[];
      readonly securityContext: { readonly readOnlyRootFilesystem: boolean };
      readonly envFrom: readonly { secretRef: { name: string } }[];
      readonly env: readonly {
        name: string;
        value?: string;
        valueFrom?: { fieldRef: { fieldPath: string } };
      }[];
      readonly volumeMounts: readonly { name: string; mountPath: string }[];
      readonly ports: readonly { name: string; containerPort: number }[];
    } & Record<'startupProbe' | 'livenessProbe' | 'readinessProbe', Probe>,
  ];
}

export interface Pod extends Container {
  readonly name: string;
  readonly labels: Labels;
  readonly spec: PodSpec;
  /** The address of a port by its name, such as `http://127.1.2.3:8080`. */
  urlOf(port: string): string;
  /** Waits until all probes succeed. */
  untilReady(): Promise<void>;
}

let podCount = 0;

/** The API server must admit the pod first. Its name is as long as one that a Deployment gives. */
export async function startPod(cluster: Cluster, { metadata, spec: { template } }: Workload): Promise<Pod> {
  podCount += 1;
  const name = `${metadata.name}-5c9d7f8b64-${String(podCount).padStart(5, '0')}`;
  const {
    spec,
    metadata: { labels },
  } = template;
  const manifest = { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec };
  await cluster.kubectl(['create', '--filename=-'], manifest);

  const [container] = spec.containers;
  const environment: Record<string, string> = {};
  for (const { secretRef } of container.envFrom)
    Object.assign(environment, await readSecret(cluster, secretRef.name));
  for (const variable of container.env)
    environment[variable.name] =
      variable.valueFrom?.fieldRef.fieldPath === 'metadata.name' ? name : variable.value!;
  const mounts = container.volumeMounts.map(async ({ name: volume, mountPath: path }) => {
    const { secret, persistentVolumeClaim: claim } = spec.volumes.find((one) => one.name === volume)!;
    if (claim !== undefined)
      return { path, folder: prepareClaim(claim.claimName, spec), isWritable: true as const };
    return secret === undefined ? { path } : { path, folder: await writeSecret(cluster, secret.secretName) };
  });
  const started = await startContainer(await getImage(), {
    args: container.args,
    environment,
    user: { uid: spec.securityContext.runAsUser, gid: spec.securityContext.runAsGroup },
    mounts: await Promise.all(mounts),
  });
  const numberOf = (port: string) => container.ports.find((one) => one.name === port)!.containerPort;
  return {
    ...started,
    name,
    labels,
    spec,
    urlOf: (port) => `http://${started.host}:${numberOf(port)}`,
    untilReady: async () => {
      for (const { httpGet } of [container.startupProbe, container.livenessProbe, container.readinessProbe])
        await started.untilAnswers(numberOf(httpGet.port), httpGet.path);
    },
  };
}

/**
 * Runs the Job for which Helm is waiting, and reports its end to the API server.
 * @param helm the running command. If it fails before there is a Job, so does this function.
 * @returns the Job's output
 */
export async function runHook(cluster: Cluster, helm: Promise<unknown>): Promise<string> {
  const findNewJob = async () =>
    (await cluster.list<Workload & { status: { startTime?: string } }>('jobs')).find(
      ({ status }) => status.startTime === undefined,
    ) ?? null;
  const job = await until('the hook', 120_000, () => Promise.race([helm.then(() => null), findNewJob()]));
  const pod = await startPod(cluster, job);
  const hasSucceeded = (await pod.exited) === 0;
  const now = new Date().toISOString();
  const types = hasSucceeded ? ['SuccessCriteriaMet', 'Complete'] : ['FailureTarget', 'Failed'];
  const status = {
    startTime: now,
    conditions: types.map((type) => ({ type, status: 'True' })),
    ...(hasSucceeded ? { succeeded: 1, completionTime: now } : { failed: 1 }),
  };
  const patch = ['--subresource=status', '--type=merge', `--patch=${JSON.stringify({ status })}`];
  await cluster.kubectl(['patch', 'job', job.metadata.name, ...patch]);
  return pod.output();
}

/** @returns a folder that outlasts the pod, and that its `fsGroup` can write */
function prepareClaim(name: string, { securityContext }: PodSpec): string {
  const folder = join(DEPLOY_FOLDER, 'cluster', `claim-${name}`);
  mkdirSync(folder, { recursive: true });
  chownSync(folder, 0, securityContext.fsGroup ?? 0);
  chmodSync(folder, 0o770);
  return folder;
}

async function readSecret(cluster: Cluster, name: string): Promise<Record<string, string>> {
  const { data } = JSON.parse(await cluster.kubectl(['get', 'secret', name, '--output=json'])) as {
    data: Labels;
  };
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]),
  );
}

/** @returns a folder with one file for each key */
async function writeSecret(cluster: Cluster, name: string): Promise<string> {
  const folder = join(DEPLOY_FOLDER, 'cluster', `pod-${podCount}-${name}`);
  mkdirSync(folder);
  for (const [key, value] of Object.entries(await readSecret(cluster, name)))
    writeFileSync(join(folder, key), value);
  return folder;
}
