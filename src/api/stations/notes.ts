/**
 * Notes that people write about a bill month of a station.
 *
 * A request names the station (`stationId`, the id of its mapping) and the month, or else a difference, which stands
 * for its station and month.
 */

import { z } from 'zod';
import { isMonth } from '../../domain/month.ts';
import type { Text } from '../../domain/text.ts';
import { NOTE_LENGTH_MAX } from '../../domain/text-lengths.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import {
  findMonthOfDifference,
  getNote,
  hasStation,
  insertNote,
  type StationMonth,
} from '../../store/stations/notes.ts';
import * as fields from '../body-fields.ts';
import { id, month, namedSchema, note } from '../fields.ts';
import { command } from '../route.ts';
import { MUST_BE_MONTH } from '../schema-texts.ts';
import { shortText } from './fields.ts';

const text = shortText(NOTE_LENGTH_MAX);

export const noteBody = z.union([
  z.strictObject({ stationId: fields.id, billYearMonth: z.string().refine(isMonth, MUST_BE_MONTH), text }),
  z.strictObject({ differenceId: fields.id, text }),
]);

export const createNote = command('POST /notes', {
  id: 'createNote',
  summary: 'Add a note to a bill month of a station, or to a difference',
  role: 'clerk',
  publicIn: 'other',
  status: 201,
  body: noteBody,
  answer: namedSchema('WrittenNote', note.extend({ stationId: id, billYearMonth: month })),
  async run({ store }, body, { operator }) {
    const stationMonth = 'differenceId' in body ? await monthOfDifference(store, body.differenceId) : body;
    const { stationId } = stationMonth;
    if (!(await hasStation(store, stationId)))
      throw subjectNotFound({ en: `There is no station ${stationId}.`, zh: `电站 ${stationId} 不存在。` });
    const noteId = await insertNote(store, stationMonth, { text: body.text, author: operator.name });
    const written = await getNote(store, noteId);
    return { ...written, createTime: isoInstant(written.createTime) };
  },
});

async function monthOfDifference(db: Db, differenceId: string): Promise<StationMonth> {
  const stationMonth = await findMonthOfDifference(db, differenceId);
  if (stationMonth === null)
    throw subjectNotFound({
      en: `There is no difference ${differenceId} with a mapped station.`,
      zh: `没有编号为 ${differenceId} 且电站已关联的差异。`,
    });
  return stationMonth;
}

function subjectNotFound(detail: Text): RefusedError {
  return new RefusedError('not-found', 'NOTHING_TO_NOTE', detail);
}
