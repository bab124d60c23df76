/** Refuses requests while the database's disk is full (RUN-51). Reading is refused too: MySQL may hang or be down. */
import type { RequestHandler } from 'express';
import { describeDiskSpace } from '../domain/disk-space.ts';
import { unavailable } from '../errors/errors.ts';
import type { DiskReader } from '../telemetry/disk.ts';

export function refuseOnFullDisk(readDisk: DiskReader): RequestHandler {
  return (_request, _response, next) => {
    const space = readDisk();
    if (space?.state === 'FULL') throw unavailable('DISK_FULL', describeDiskSpace(space), undefined);
    next();
  };
}
