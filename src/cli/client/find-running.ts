/** Finds the Rooftally that a command means if it is given no address: that of `npm start`, or the demo. */
import { Failure } from '../../errors/errors.ts';
import { type DataOptions, dataFolderOf, findStartState, type StartState } from '../data-folder.ts';
import { requireUsableFolder } from '../folder-owner.ts';
import { findDemoState } from './running-demo.ts';

/**
 * With `url`, the one at this address is chosen. The admin token of `npm start` is never used for another address.
 * @returns null if none is running
 * @throws Failure if both are running, so that a command that was meant for the demo cannot change real data
 */
export function findRunning(options: DataOptions & { readonly url?: string }): StartState | null {
  const folder = dataFolderOf(options);
  const started = findStartState(folder);
  const demoState = options.data === undefined ? findDemoState() : null;
  const demo = demoState === null ? null : { ...demoState, databaseTls: null };
  if (options.url !== undefined) return options.url.replace(/\/+$/, '') === started?.url ? started : demo;
  // The state file of another user cannot be read, although Rooftally may be running.
  if (started === null && demo === null) requireUsableFolder(folder);
  if (started === null || demo === null) return started ?? demo;
  throw new Failure('WHERE', {
    en: `Both Rooftally (${started.url}) and the demo (${demo.url}) are running. Stop one of them, or choose Rooftally with --data ${folder}`,
    zh: `Rooftally（${started.url}）和演示环境（${demo.url}）都在运行。请停止其中一个，或用 --data ${folder} 选择 Rooftally`,
  });
}
