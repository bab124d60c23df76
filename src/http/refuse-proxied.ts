/**
 * Keeps partners from reading the metrics when these share a port with the partner API. Partners reach the process
 * through a reverse proxy, while Prometheus connects directly. So requests with a proxy's headers are refused.
 */
import type { RequestHandler } from 'express';
import { RefusedError } from '../errors/errors.ts';

/** A reverse proxy adds at least one of these headers, and its client cannot remove them. */
const HEADERS_OF_PROXIES = ['x-forwarded-for', 'x-forwarded-host', 'x-real-ip', 'forwarded', 'via'];

/** Passes a refusal 403 to the error handler if the request came through a proxy. */
export function refuseProxied(): RequestHandler {
  return ({ headers }, _response, next) => {
    if (!HEADERS_OF_PROXIES.some((name) => name in headers)) return next();
    throw new RefusedError('forbidden', 'NOT_THROUGH_PROXY', {
      en: 'Metrics contain data of all partners and are not served through a proxy. Ask this process directly, or give them a port of their own (ROOFTALLY_METRICS_PORT).',
      zh: '指标包含所有合作方的数据，不通过代理提供。请直接访问该进程，或设置单独的端口（ROOFTALLY_METRICS_PORT）。',
    });
  };
}

/** For a process that people reach without a proxy (RUN-52). A connection within a machine has one address at both ends. */
export function refuseOtherMachines(): RequestHandler {
  return ({ socket }, _response, next) => {
    if (socket.remoteAddress === socket.localAddress) return next();
    throw new RefusedError('forbidden', 'NOT_FROM_THIS_MACHINE', {
      en: 'Metrics contain data of all partners and are not served to other machines on this port. Give them a port of their own (ROOFTALLY_METRICS_PORT).',
      zh: '指标包含所有合作方的数据，此端口不向其他机器提供。请设置单独的端口（ROOFTALLY_METRICS_PORT）。',
    });
  };
}
