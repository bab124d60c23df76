/** A roof's lease while it is put together from the roof's rows. */

import type { RowRefusal } from '../../../domain/imports/import.ts';
import type { Question } from '../../../domain/imports/question.ts';
import type { RoofRow } from '../../../domain/rent-plans/roof-leases.ts';
import type { Roof, RoofLease } from '../../../domain/stations/roof.ts';

export type RoofPart = RoofRow & { readonly roof: Roof };

export interface LeaseOfRows extends RoofLease {
  /** The rows whose terms can be read. */
  readonly parts: readonly RoofPart[];
}

export function withFault<Lease extends RoofLease>(lease: Lease, rowNo: number, refusal: RowRefusal): Lease {
  return { ...lease, faults: new Map(lease.faults).set(rowNo, refusal) };
}

/** Refuses the lease until the question has an answer. */
export function waitingFor<Lease extends RoofLease>(lease: Lease, { code, text }: Question): Lease {
  return withFault(lease, lease.first.rowNo, { code, message: text });
}
