/** A real OTLP/HTTP receiver that keeps all spans that it receives. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface CollectedSpan {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly kind: number;
  readonly attributes: readonly { readonly key: string; readonly value: Readonly<Record<string, unknown>> }[];
  readonly links?: readonly { readonly traceId: string; readonly spanId: string }[];
  readonly status: { readonly code?: number; readonly message?: string };
}

export interface Collector {
  /** Environment variables with which a process sends its traces here. */
  readonly environment: Readonly<Record<string, string>>;
  readonly spans: CollectedSpan[];
  /** All received bodies, unchanged. */
  readonly bodies: string[];
  readonly contentTypes: Set<string | undefined>;
  /** While true, no request is answered. */
  hangs: boolean;
  /** While true, every request is answered with 400. */
  refuses: boolean;
  close(): Promise<void>;
}

export async function startCollector(): Promise<Collector> {
  const server = createServer(async (request, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk);
    const body = Buffer.concat(chunks).toString();
    const type = request.headers['content-type'];
    collector.bodies.push(body);
    collector.contentTypes.add(type);
    if (type === 'application/json')
      for (const { scopeSpans } of JSON.parse(body).resourceSpans)
        for (const { spans } of scopeSpans) collector.spans.push(...spans);
    if (collector.hangs) return;
    const status = request.url === '/v1/traces' ? 200 : 404;
    response.writeHead(collector.refuses ? 400 : status, { 'Content-Type': type });
    response.end(type === 'application/json' ? '{}' : '');
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const collector: Collector = {
    environment: {
      OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${port}`,
      OTEL_EXPORTER_OTLP_PROTOCOL: 'http/json',
    },
    spans: [],
    bodies: [],
    contentTypes: new Set(),
    hangs: false,
    refuses: false,
    close: async () => {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
  return collector;
}
