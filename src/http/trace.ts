import type { IncomingMessage } from 'node:http';
import { TRACEPARENT } from '../domain/parent-trace.ts';
import { newTraceId } from '../telemetry/tracing/trace-id.ts';

/** The standard forbids a trace id of zeros. */
const INVALID_TRACE_ID = '0'.repeat(32);

const traceIds = new WeakMap<IncomingMessage, string>();

export function traceIdOf(request: IncomingMessage): string {
  const known = traceIds.get(request);
  if (known !== undefined) return known;
  const sent = TRACEPARENT.exec(String(request.headers.traceparent ?? ''))?.[1];
  const traceId = sent !== undefined && sent !== INVALID_TRACE_ID ? sent : newTraceId();
  traceIds.set(request, traceId);
  return traceId;
}
