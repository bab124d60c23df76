/** The downloads of an import, which have private values only for a clerk, and the removal of its file (SEC-3, SEC-4). */
import { pipeline } from 'node:stream/promises';
import type { Response } from 'express';
import {
  auditDownload,
  type MaskedCopy,
  OriginalRows,
  openMaskedCopy,
  type WrittenRow,
} from '../../actions/imports/download-file.ts';
import { readPieces, requireFile } from '../../actions/imports/import-table.ts';
import { fileRemoved, noSuchImport } from '../../actions/imports/refusals.ts';
import { removeImportFile } from '../../actions/imports/remove-file.ts';
import { showColumns } from '../../actions/imports/samples.ts';
import { REFUSAL_HEADING } from '../../domain/imports/import-words.ts';
import { maskCardNumbers } from '../../domain/masked.ts';
import type { Language, Text } from '../../domain/text.ts';
import type { StoredImport } from '../../store/imports/imports.ts';
import { authorOf, reasonBody } from '../reason-body.ts';
import { command, download } from '../route.ts';
import { sendTable } from '../serve-list.ts';
import { FILE_FILTERS } from './import-kinds.ts';
import { readRows } from './import-rows.ts';
import { fileImport, getImport, importView, isClerk } from './import-view.ts';

const PAGE_SIZE = 1_000;
/** No kind reads a column with these headings, so the corrected file can be uploaded as it is. */
const ADDED_HEADINGS: readonly Text[] = [
  { en: 'Row in the uploaded file', zh: '原文件行号' },
  REFUSAL_HEADING,
];

const refusedRows = download('GET /imports/{id}/refused-rows', {
  id: 'downloadRefusedRows',
  summary:
    'Download the refused rows with their reasons, to correct and upload them again; unread columns and accounts are masked unless the caller is a clerk',
  publicIn: 'other',
  filters: FILE_FILTERS,
  async send({ store }, call, { format, lang }) {
    const language = lang ?? call.language;
    const stored = await getImport(store, call.path.id);
    if (stored.fileRemovedBy !== null) throw fileRemoved();
    const added = ADDED_HEADINGS.flatMap((heading) => Object.values(heading));
    // A file that was downloaded here before has the added columns already.
    const kept = [...showColumns(stored, null).entries()].filter(
      ([, { heading }]) => !added.includes(heading),
    );
    await using originals = isClerk(call) ? new OriginalRows(store, stored) : null;
    await sendTable(call.response, {
      name: { en: `refused-rows-${stored.id}`, zh: `被拒绝的行-${stored.id}` },
      format: format ?? 'xlsx',
      language,
      headings: [...kept.map(([, { heading }]) => heading), ...ADDED_HEADINGS.map((one) => one[language])],
      async read(cursor) {
        const given = { outcome: 'REFUSED', stationSelection: null };
        const page = await readRows(store, stored, given, { cursor, limit: PAGE_SIZE }, language);
        if (originals !== null)
          for (const row of page.items) row.written = await originals.unmask(row.receiptNo, row.written);
        if (cursor === null) {
          const sent = { actor: call.operator.name, isMasked: originals === null };
          await auditDownload(store, stored, { ...sent, action: 'IMPORT_REFUSED_DOWNLOAD' });
        }
        return page;
      },
      cellsOf: ({ written, sheet, rowNo, message }) => [
        ...kept.map(([at]) => written?.[at] ?? null),
        sheet === null ? rowNo : `${sheet} ${rowNo}`,
        message,
      ],
    });
  },
});

const uploadedFile = download('GET /imports/{id}/file', {
  id: 'downloadImportFile',
  summary:
    'Download the file as it was uploaded; if it has unread parts or account numbers, only clerks get it unmasked',
  publicIn: 'other',
  async send({ store }, call) {
    const stored = await getImport(store, call.path.id);
    requireFile(stored);
    await using copy = isClerk(call) ? null : await openMaskedCopy(store, stored);
    const sent = { actor: call.operator.name, isMasked: copy !== null };
    const audit = () => auditDownload(store, stored, { ...sent, action: 'IMPORT_FILE_DOWNLOAD' });
    if (copy === null) await sendOriginal(call.response, stored, readPieces(store, stored), audit);
    else await sendCopy(call.response, stored, copy, call.language, audit);
  },
});

async function sendOriginal(
  response: Response,
  { id, fileName, fileBytes, layout }: StoredImport,
  pieces: AsyncGenerator<Buffer>,
  audit: () => Promise<void>,
): Promise<void> {
  // The first piece is read before headers are sent, so that a missing key can still be answered properly.
  const first = await pieces.next();
  await audit();
  const name = maskCardNumbers(fileName ?? '').replace(/[\p{Cc}/\\]/gu, '_');
  // A browser must save the file and never show it, because it may contain scripts.
  response
    .attachment(name || `import-${id}.${layout?.format ?? 'bin'}`)
    .set({ 'Content-Type': 'application/octet-stream', 'Content-Length': String(fileBytes) });
  await pipeline(async function* () {
    yield first.value;
    yield* pieces;
  }, response).catch((error) => {
    if (error.code !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
  });
}

const NO_TABLE: Text = {
  en: 'This file could not be read as a table, so its values cannot be masked. Only a clerk can download it.',
  zh: '此文件无法读取为表格，因此无法脱敏。只有财务角色可以下载原文件。',
};

function sendCopy(
  response: Response,
  { id, layout }: StoredImport,
  copy: MaskedCopy,
  language: Language,
  audit: () => Promise<void>,
): Promise<void> {
  return sendTable<WrittenRow>(response, {
    name: { en: `import-${id}-masked`, zh: `导入-${id}-已脱敏` },
    format: (layout?.format ?? 'csv') === 'csv' ? 'csv' : 'xlsx',
    language,
    headings: copy.headings ?? [NO_TABLE[language]],
    async read(cursor) {
      if (cursor === null) await audit();
      const next = await copy.rows.next();
      return next.done ? { items: [], nextCursor: null } : { items: next.value, nextCursor: 'more' };
    },
    cellsOf: (row) => [...row],
  });
}

const removeFile = command('POST /imports/{id}/file/removal', {
  id: 'removeImportFile',
  summary: 'Remove the stored file of an import permanently; its totals and receipts stay',
  role: 'admin',
  publicIn: 'other',
  needsReason: true,
  ids: { id: noSuchImport },
  body: reasonBody,
  answer: fileImport,
  async run({ store }, { reason }, call) {
    await removeImportFile(store, call.path.id, authorOf(call, reason));
    return importView(store, await getImport(store, call.path.id), call);
  },
});

export const IMPORT_FILE_ROUTES = [refusedRows, uploadedFile, removeFile] as const;
