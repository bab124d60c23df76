/** The trace id of the push that caused a task. Each task passes it on to the tasks that follow (ING-8). */

/** The W3C header `traceparent`. Its groups are the trace id, the span id and the flags. */
export const TRACEPARENT = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;

/** Part of the data of a task; absent if the task was not caused by a push. */
export interface Traced {
  readonly parentTraceId?: string;
}

export function parentTraceOf(taskData: unknown): string | null {
  const trace = (taskData as Traced | null)?.parentTraceId;
  return typeof trace === 'string' ? trace : null;
}

/** The trace id for the data of the next task. */
export function tracedBy(parentTraceId: string | null | undefined): Traced {
  return parentTraceId == null ? {} : { parentTraceId };
}
