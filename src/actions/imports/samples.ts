/** The first values of each column of an import: how they are stored, and who sees which (SEC-2). */
import type { AskedQuestion } from '../../domain/imports/doubt.ts';
import { FileMask } from '../../domain/imports/file-mask.ts';
import { maskLongNumbers } from '../../domain/masked.ts';
import type { Text } from '../../domain/text.ts';
import type { StoredImport, StoredLayout } from '../../store/imports/imports.ts';
import { isKeyFailure, openSecret, type SecretKey, sealSecret } from '../../store/secret-box.ts';
import { KINDS } from './kinds.ts';

type Sampled = Pick<StoredImport, 'id' | 'kind'> & { readonly layout: StoredLayout | null };

export const contextOf = (importId: string) => `samples of import ${importId}`;

export function maskOf({ kind, layout }: Omit<Sampled, 'id'>): FileMask {
  return new FileMask(KINDS[kind].columns, layout?.columns ?? []);
}

/**
 * The layout as it is stored. The samples that only a clerk may see are encrypted with the first key.
 * @param layout as it was read, or as it is stored now
 * @throws Failure `SECRET_KEY_MISSING`
 */
export function sealSamples(
  keys: readonly SecretKey[],
  { id, kind }: Omit<Sampled, 'layout'>,
  layout: StoredLayout,
): StoredLayout {
  const opened = openSamples(keys, id, layout);
  const mask = maskOf({ kind, layout: opened });
  const columns = mask.maskSamples('clerk');
  const notes = layout.notes.map(maskText);
  if (!mask.hasPrivateColumns) return { ...layout, notes, columns };
  // The values of the questions' items follow the last column.
  const values = (opened.questions ?? []).flatMap(({ items = [] }) =>
    items.flatMap(({ value }) => value ?? []),
  );
  const ofColumns = (opened.questions ?? []).flatMap(({ items = [] }) =>
    items.flatMap((item) => item.values ?? []),
  );
  const samples = Buffer.from(
    JSON.stringify([...columns.map((column) => column.samples), values, ofColumns]),
  );
  const sealedSamples = sealSecret(keys, samples, contextOf(id));
  return { ...withItemValues(layout), notes, columns: mask.maskSamples('anybody'), sealedSamples };
}

/** The layout of an import whose file is removed. */
export function withoutPrivateSamples(kind: StoredImport['kind'], layout: StoredLayout): StoredLayout {
  const { sealedSamples: _, ...rest } = layout;
  return { ...withItemValues(rest), columns: maskOf({ kind, layout }).maskSamples('anybody') };
}

/** @param clerkKeys null unless the reader is a clerk. Without the right key, a clerk sees what anybody sees. */
export function showColumns(
  stored: Sampled,
  clerkKeys: readonly SecretKey[] | null,
): StoredLayout['columns'] {
  const { id, kind, layout } = stored;
  if (layout === null) return [];
  try {
    if (clerkKeys !== null)
      return maskOf({ kind, layout: openSamples(clerkKeys, id, layout) }).maskSamples('clerk');
  } catch (error) {
    if (!isKeyFailure(error)) throw error;
  }
  return maskOf(stored).maskSamples('anybody');
}

/** @param clerkKeys as for `showColumns` */
export function showQuestions(
  { id, layout }: Sampled,
  clerkKeys: readonly SecretKey[] | null,
): readonly AskedQuestion[] {
  if (!layout?.questions?.some(({ items }) => items)) return layout?.questions ?? [];
  try {
    if (clerkKeys !== null) return openSamples(clerkKeys, id, layout).questions!;
  } catch (error) {
    if (!isKeyFailure(error)) throw error;
  }
  return withItemValues(layout).questions!;
}

/** The values of the items, and those of their whole columns, come in the items' order. Without them, they are masked. */
function withItemValues(
  layout: StoredLayout,
  values: readonly string[] = [],
  ofColumns: readonly string[] = [],
): StoredLayout {
  const [rest, restOfColumns] = [values.values(), ofColumns.values()];
  const questions = layout.questions?.map((question) => {
    const items = question.items?.map((item) => ({
      ...item,
      ...(item.value !== null && { value: rest.next().value ?? '****' }),
      ...(item.values && { values: item.values.map(() => restOfColumns.next().value ?? '****') }),
    }));
    return { ...question, ...(items && { items }) };
  });
  return { ...layout, ...(questions && { questions }) };
}

/** A note or refusal about a whole file may quote a row that was taken for its headings. */
export function maskText({ en, zh }: Text): Text {
  return { en: maskLongNumbers(en), zh: maskLongNumbers(zh) };
}

function openSamples(keys: readonly SecretKey[], importId: string, layout: StoredLayout): StoredLayout {
  if (layout.sealedSamples === undefined) return layout;
  const samples: string[][] = JSON.parse(
    openSecret(keys, layout.sealedSamples, contextOf(importId)).toString(),
  );
  return {
    ...withItemValues(layout, samples[layout.columns.length], samples[layout.columns.length + 1]),
    columns: layout.columns.map((column, at) => ({ ...column, samples: samples[at]! })),
  };
}
