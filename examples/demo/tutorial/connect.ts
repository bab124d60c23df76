/** The tutorial's commands take no address, so they can reach only the demo, never a company's own Rooftally. */
import { ApiClient } from '../../../src/cli/client/api-client.ts';
import { findDemoState } from '../../../src/cli/client/running-demo.ts';
import { Failure } from '../../../src/errors/errors.ts';

/** The name of an added worker is this text and its process id. */
export const WORKER_PREFIX = 'demo-worker:';

/** @returns a client of the operators' API */
export function connectToDemo(): ApiClient {
  const demo = findDemoState();
  if (demo !== null) return new ApiClient(demo.url, demo.adminToken);
  throw new Failure('WHERE', {
    en: 'No demo is running. Start it in another terminal with rooftally demo',
    zh: '演示环境没有运行。请在另一个终端用 rooftally demo 启动',
  });
}
