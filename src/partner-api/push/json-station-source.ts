/**
 * Reads a JSON push token by token: `{"stations":[{…,"bills":[{…}]}],"totalCount","totalAmount"}`, or only the
 * list of stations.
 *
 * Each piece of the body is split into tokens, from which `PushShape` assembles bills and stations. A `step` is an
 * array index in the JSON pointers with which errors are reported.
 */

import type { SpoolFile } from '../../actions/pushes/accept/spool-file.ts';
import type { PointerScheme, StationSource } from '../../actions/pushes/accept/station-source.ts';
import { JsonTokenReader } from './json-tokens.ts';
import { PushShape } from './push-shape.ts';

/** JSON's white space, and the bytes of a byte order mark. */
const LEADING_BYTES = /^[ \t\r\n\xef\xbb\xbf]*/;
const PIECE_BYTES = 64 * 1024;

export const jsonStations = jsonSource('document', '/stations');
export const jsonStationList = jsonSource('list', '');

/** The pointers of a list differ from those of an object, so the form must be known before the body is read. */
export async function isStationList(body: SpoolFile): Promise<boolean> {
  for await (const bytes of body.chunks(PIECE_BYTES)) {
    const text = bytes.toString('latin1').replace(LEADING_BYTES, '');
    if (text !== '') return text.startsWith('[');
  }
  return false;
}

function jsonSource(form: 'document' | 'list', listPointer: string): StationSource {
  const pointers: PointerScheme = {
    station: (step) => `${listPointer}/${step}`,
    bill: (stationStep, billStep) => `${listPointer}/${stationStep}/bills/${billStep}`,
  };
  return {
    pointers,
    async *read(pieces) {
      const reader = new JsonTokenReader();
      const shape = new PushShape(pointers, form);
      for await (const bytes of pieces) yield shape.take(reader.read(bytes));
      yield shape.take(reader.end());
      shape.assertStations();
    },
  };
}
