/** The differences between an upload and the books, and the rows that still wait for an answer (IMP-29, IMP-33). */

import { z } from 'zod';
import { continueImport } from '../../actions/imports/review/continue-import.ts';
import { ABSENT_ROW_NO } from '../../domain/imports/difference.ts';
import { isOfVerdict } from '../../domain/imports/open-questions.ts';
import { readRowCursor } from '../../http/query.ts';
import { listDifferences } from '../../store/imports/differences.ts';
import { listOpenQuestions } from '../../store/imports/open-questions.ts';
import { findSwappedOwners } from '../../store/imports/swapped-owners.ts';
import { isoInstant } from '../../store/instant.ts';
import { listPlatformStationIds } from '../../store/stations/station-mapping-changes.ts';
import { checkRole } from '../access/require-role.ts';
import { count, id, instant, money, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { command, list, show } from '../route.ts';
import { notFound as noSuchStation } from '../stations/stations.ts';
import { checkImporter, checkReader } from './import-duties.ts';
import { optionView, questionOption } from './import-questions.ts';
import { ROW_NO_COLUMN } from './import-rows.ts';
import { fileImport, getImport, importView } from './import-view.ts';
import { BY_KIND } from './imports.ts';

const importDifference = namedSchema(
  'ImportDifference',
  z.strictObject({
    code: text.meta({
      description:
        'The key under which this difference is answered. It changes if the station or either value changes.',
    }),
    question: text,
    rowNo: count.nullable().meta({ description: 'Null: the roof has no row in the file.' }),
    platformStationId: id.nullable(),
    stationNo: text,
    householdName: text.nullable(),
    field: text,
    before: text.nullable().meta({ description: 'The stored value. Private values are masked.' }),
    after: text.nullable().meta({ description: 'The value in the file.' }),
    effect: money.nullable().meta({
      description: 'The effect of the given answer; before an answer, the money that depends on it.',
    }),
    finding: text,
    swappedWith: text.nullable().meta({
      description: 'For another owner: the number of the station with which the file has swapped owners.',
    }),
    options: z.array(
      questionOption.extend({
        effect: money.nullable(),
        suggested: text.nullable(),
        earliest: text.nullable(),
        latest: text.nullable(),
      }),
    ),
    answer: text.nullable(),
    hasOwnAnswer: z
      .boolean()
      .meta({ description: 'The answer was given for this row, and not for its group.' }),
    isRemembered: z.boolean().meta({ description: 'The answer was remembered from an earlier import.' }),
  }),
);

const listAll = list('GET /imports/{id}/differences', {
  id: 'listImportDifferences',
  summary: 'List the differences between the books and an upload',
  duties: ['platform'],
  filters: {
    question: filter.text('Only the differences with this question’s code.'),
    stationSelection: filter.stationSelection,
  },
  item: importDifference,
  pageName: 'ImportDifferences',
  file: {
    name: { en: 'import-differences', zh: '台账变动' },
    columns: [
      ROW_NO_COLUMN,
      column('stationNo', 'Our station number', '我方站号'),
      'householdName',
      column('before', 'Old value', '原值'),
      column('after', 'New value', '新值'),
      column('effect', 'Effect', '影响金额'),
      column('finding', 'Details', '说明'),
    ],
  },
  async read({ store }, given, { cursor, limit }, call) {
    const { path, language } = call;
    const { id: importId, kind, layout, choices } = await getImport(store, path.id);
    checkReader(call, kind);
    const page = { afterLineNo: readRowCursor(cursor), limit: limit + 1 };
    const found = await listDifferences(store, importId, given, page);
    const swappedWith = await findSwappedOwners(store, importId, found);
    const items = found.slice(0, limit).map(({ lineNo: _no, valueDigest: _digest, shown, ...line }) => {
      const { householdName, before, after, finding, effect, options: details } = shown!;
      const asked = layout?.questions?.find((one) => one.differences && one.code === line.question);
      const options = (asked?.options ?? []).flatMap((option) => {
        const {
          isUnavailable,
          effect = null,
          suggested = null,
          earliest = null,
          latest = null,
        } = details[option.value] ?? {};
        return isUnavailable ? [] : { ...optionView(option, language), effect, suggested, earliest, latest };
      });
      return {
        ...line,
        code: line.code!,
        rowNo: line.rowNo === ABSENT_ROW_NO ? null : line.rowNo,
        householdName,
        before: before?.[language] ?? null,
        after: after?.[language] ?? null,
        effect,
        finding: finding[language],
        swappedWith: swappedWith({ ...line, shown }),
        options,
        hasOwnAnswer: Boolean(choices?.statements.answers?.[line.code!]),
        isRemembered: line.isRemembered === 1,
      };
    });
    return { items, nextCursor: found.length > limit ? String(found[limit - 1]!.lineNo) : null };
  },
});

const continueOne = command('POST /imports/{id}/continue', {
  ...BY_KIND,
  id: 'continueImport',
  summary:
    'Check the unanswered rows of an ended import again, from its stored file; the response is a new import',
  duties: ['platform'],
  status: 202,
  answer: fileImport,
  async run({ store }, _body, call) {
    const stored = await getImport(store, call.path.id);
    checkImporter(call, stored);
    // The uploader of a file may assign its private columns, and so read them (SEC-3).
    if (stored.createdBy !== call.operator.name) checkRole(call.request, 'clerk');
    return importView(
      store,
      await getImport(store, await continueImport(store, stored, call.operator)),
      call,
    );
  },
});

const showOfStation = show('GET /own-stations/{id}/open-questions', {
  id: 'showOpenQuestions',
  summary: 'Show the waiting rows and questions of uploads that stop a station’s payments',
  duties: ['platform'],
  ids: { id: noSuchStation },
  answer: namedSchema(
    'OpenQuestions',
    z.strictObject({
      questions: z.array(
        z.strictObject({
          importId: id,
          fileName: text.nullable(),
          uploadTime: instant,
          question: text,
          finding: text.nullable(),
          isAnswered: z.boolean().meta({ description: 'The answer is given, but is not imported yet.' }),
        }),
      ),
    }),
  ),
  async read({ store }, { path, language }) {
    if ((await listPlatformStationIds(store, [path.id])).length === 0) throw noSuchStation(path.id);
    const lines = await listOpenQuestions(store, path.id);
    // The line of a whole row only repeats the row's questions.
    const isRepeat = (line: (typeof lines)[number]) =>
      isOfVerdict(line) && lines.some((one) => one.importId === line.importId && !isOfVerdict(one));
    const questions = lines
      .filter((line) => !isRepeat(line))
      .map(({ shown, answer, createTime, ...line }) => ({
        ...line,
        uploadTime: isoInstant(createTime),
        finding: shown?.finding[language] ?? null,
        isAnswered: answer !== null,
      }));
    return { questions };
  },
});

export const IMPORT_DIFFERENCE_ROUTES = [listAll, continueOne, showOfStation] as const;
