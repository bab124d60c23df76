/** Reads the state of the cluster from the operators' API. */
import type { z } from 'zod';
import type { upgrade } from '../../api/installation/upgrade.ts';
import type { liveWorker, workload } from '../../api/tasks/workload.ts';
import { type ApiClient, ApiError } from './api-client.ts';

interface PushItem {
  readonly pushId: string;
  readonly pushNo: string;
  readonly partnerOrgId: string;
  /** The result of the push, such as `PARTIALLY_ACCEPTED`. */
  readonly code: string;
  readonly requestedCount: number;
  readonly acceptedCount: number;
  readonly acceptedAmount: string;
  readonly acceptedAt: string;
}

export type WorkerItem = z.infer<typeof liveWorker>;
export type Upgrade = z.infer<typeof upgrade>;

export interface ClusterStatus extends z.infer<typeof workload> {
  readonly pushes: readonly PushItem[];
  /** Null if Redis does not answer. */
  readonly workers: readonly WorkerItem[] | null;
  readonly upgrade: Upgrade;
}

export async function readStatus(client: ApiClient): Promise<ClusterStatus> {
  // This request comes first and alone, so that a wrong token counts as one failed attempt.
  const { items: pushes } = await client.get<{ items: PushItem[] }>('/admin/api/v1/pushes');
  const [load, workers, upgrade] = await Promise.all([
    client.get<z.infer<typeof workload>>('/admin/api/v1/workload'),
    readWorkers(client).catch((error: unknown) => {
      if (error instanceof ApiError && error.code === 'REDIS_AWAY') return null;
      throw error;
    }),
    client.get<Upgrade>('/admin/api/v1/upgrade'),
  ]);
  return { pushes, ...load, workers, upgrade };
}

export async function readWorkers(client: ApiClient): Promise<WorkerItem[]> {
  return (await client.get<{ workers: WorkerItem[] }>('/admin/api/v1/workers')).workers;
}
