/** Uploads files through the operators' API, and plays the worker of the import stages. */
import { importActor } from '../../../actors/import.ts';
import type { ImportView } from '../../../src/api/imports/import-view.ts';
import { NO_PARTNER } from '../../../src/domain/ids.ts';
import type { Engine } from '../../../src/engine/engine.ts';
import { drain, turnOf } from '../engine/drain.ts';
import type { Answer, ControlPlane } from './control-plane.ts';

const STAGES = ['import', 'mapping-import'] as const;

export function importsOn(plane: ControlPlane, engine: Engine) {
  const show = async (id: string): Promise<ImportView> => (await plane.ask('GET', `/imports/${id}`)).body;
  const importing: Engine = {
    ...engine,
    handlers: new Map([...engine.handlers, ...STAGES.map((stage) => [stage, importActor(stage)] as const)]),
  };
  /** Runs tasks until the import waits for a person or has ended. */
  const finish = async ({ status, body, text }: Answer): Promise<ImportView> => {
    if (status !== 202) throw new Error(`the request was refused: ${text}`);
    // Postponed tasks may belong to another import, so they run only if this one needs them.
    for (const withScheduled of [false, true]) {
      await drain(importing, { stages: STAGES, withScheduled });
      const shown = await show(body.id);
      if (!['CHECKING', 'RUNNING'].includes(shown.state)) return shown;
    }
    throw new Error(`import ${body.id} does not end`);
  };
  const upload = (query: string, file: string | Uint8Array, init: RequestInit = {}) =>
    plane.ask('POST', `/imports?${query}`, undefined, { body: new Uint8Array(Buffer.from(file)), ...init });
  const check = async (query: string, file: string | Uint8Array) => finish(await upload(query, file));
  const start = async (id: string, body: object = {}) =>
    finish(await plane.ask('POST', `/imports/${id}/start`, body));
  return {
    show,
    drain: finish,
    runTasks: () => drain(importing, { stages: STAGES, partnerOrgId: NO_PARTNER }),
    /** One turn with a slot of the stage `import`. Turns with different slots can run at the same time. */
    turn: (slotNo: number) => turnOf(importing)('import', NO_PARTNER, slotNo),
    upload,
    check,
    start,
    checkAgain: async (id: string, body: object) =>
      finish(await plane.ask('POST', `/imports/${id}/checks`, body)),
    run: async (query: string, file: string | Uint8Array) => start((await check(query, file)).id),
    rowsOf: async (id: string) => (await plane.ask('GET', `/imports/${id}/rows?limit=200`)).body.items,
  };
}
