/** Notices a file that was uploaded for the wrong partner, or as the wrong kind (IMP-14). */

import { NO_PARTNER } from '../../domain/ids.ts';
import { IMPORT_KINDS, type ImportKindName } from '../../domain/imports/import.ts';
import { IMPORT_KIND_WORDS } from '../../domain/imports/import-words.ts';
import { BILL_KINDS } from '../../domain/imports/recognition.ts';
import type { Text } from '../../domain/text.ts';
import { HeadingMatcher } from '../../files/headings.ts';
import type { Table, TableLayout } from '../../files/table.ts';
import type { Db } from '../../store/db.ts';
import { type StoredImport, wasImportedAs } from '../../store/imports/imports.ts';
import { listMappingsNamed, listStationsNamed } from '../../store/stations/named.ts';
import { KINDS } from './kinds.ts';

export async function findMixUp(db: Db, stored: StoredImport, table: Table): Promise<Text | null> {
  return findOtherKind(stored.kind, table.layout) ?? (await findOtherPartner(db, stored, table));
}

/** The same file as both sides' bills would be compared with itself. */
export async function warnOfOtherSide(db: Db, { kind, fileDigest }: StoredImport): Promise<Text[]> {
  const other = BILL_KINDS.includes(kind) ? BILL_KINDS.find((one) => one !== kind) : undefined;
  if (other === undefined || fileDigest === null || !(await wasImportedAs(db, other, fileDigest))) return [];
  const { en, zh } = IMPORT_KIND_WORDS[other];
  return [
    {
      en: `The same file was imported as “${en}”. Comparing it with itself proves nothing.`,
      zh: `同一个文件已作为“${zh}”导入。用它和自己比对，不能证明金额正确。`,
    },
  ];
}

/** The other kind finds all that it requires, reads more headings, and needs one that the chosen kind leaves unread. */
function findOtherKind(chosen: ImportKindName, { columns, missing }: TableLayout): Text | null {
  // One ledger can have stations, plans and payees.
  const hasCards = chosen === 'payees' && columns.some(({ name }) => name === 'accountNo');
  const meant = hasCards ? [chosen, 'stations', 'rent-plans'] : [chosen];
  const fitting = IMPORT_KINDS.filter((name) => !meant.includes(name)).flatMap((name) => {
    const matcher = new HeadingMatcher(KINDS[name].columns);
    const meanings = columns.map(({ heading }) => matcher.findKnown(heading));
    const required = Object.keys(matcher.columns).filter((one) => matcher.columns[one]!.required);
    const needsUnread =
      missing.length > 0 || required.some((one) => columns[meanings.indexOf(one)]?.name === null);
    // The bank's results require so little that any list of amounts would fit.
    const isDistinct =
      name !== 'results' || meanings.includes('paymentResult') || meanings.includes('reference');
    const fits = isDistinct && needsUnread && required.every((one) => meanings.includes(one));
    return fits ? { name, read: new Set(meanings.filter((one) => one !== null)).size } : [];
  });
  const most = Math.max(0, ...fitting.map(({ read }) => read));
  const own = new HeadingMatcher(KINDS[chosen].columns);
  if (
    most < 3 ||
    most <=
      columns.filter(
        ({ name, heading }) =>
          (name ?? own.findKnown(heading)) !== null && !own.columns[name ?? '']?.isReadByKind,
      ).length
  )
    return null;
  const words = fitting.filter(({ read }) => read === most).map(({ name }) => IMPORT_KIND_WORDS[name]);
  return otherKind(words);
}

function otherKind(words: readonly Text[]): Text {
  return {
    en: `This file looks like “${words.map(({ en }) => en).join('” or “')}”. If it is, upload it again as that kind.`,
    zh: `此文件看起来是“${words.map(({ zh }) => zh).join('”或“')}”。如确实如此，请按该类型重新上传。`,
  };
}

/** The first group of rows is enough to tell. */
async function findOtherPartner(
  db: Db,
  { kind, partnerOrgId }: StoredImport,
  table: Table,
): Promise<Text | null> {
  if (partnerOrgId === NO_PARTNER || kind === 'results') return null;
  for await (const rows of table.rows()) {
    const numbersIn = (name: string) => [...new Set(rows.flatMap(({ cells }) => cells[name] ?? []))];
    // A file of stations with our numbers alone is how stations are handed to another partner.
    const name =
      numbersIn('partnerStationNo').length > 0 || kind === 'stations'
        ? 'partnerStationNo'
        : 'platformStationNo';
    const numbers = numbersIn(name);
    const isMost = ({ length }: readonly unknown[]) => length > Math.max(1, numbers.length / 2);
    const stations = await listStationsNamed(db, numbers, []);
    const mappings =
      name === 'partnerStationNo'
        ? await listMappingsNamed(db, [], numbers)
        : await listMappingsNamed(
            db,
            stations.map(({ id }) => id),
            [],
          );
    const known = new Set(
      mappings.filter((one) => one.partnerOrgId === partnerOrgId).map((one) => one[name]),
    );
    const others = Map.groupBy(
      mappings.filter((one) => !known.has(one[name])),
      (one) => one.partnerOrgId,
    );
    const other = [...others.values()].find(isMost)?.[0]?.partnerName;
    if (other !== undefined)
      return {
        en: `Most station numbers in this file belong to the partner “${other}”. If it is that partner’s file, upload it again and choose that partner.`,
        zh: `此文件的站号大多属于合作方“${other}”。如果是该合作方的文件，请选择该合作方后重新上传。`,
      };
    return kind === 'bills' && isMost(stations.filter(({ stationNo }) => !known.has(stationNo)))
      ? otherKind([IMPORT_KIND_WORDS['own-bills']])
      : null;
  }
  return null;
}
