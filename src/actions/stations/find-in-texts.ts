/** Finds the stored stations whose numbers stand in free texts, such as footnotes (IMP-68). */
import { inSteps } from '../../domain/in-steps.ts';
import { listNumbersIn } from '../../domain/stations/numbers-in-text.ts';
import type { Db } from '../../store/db.ts';
import { listMappingsNamed, listStationsNamed } from '../../store/stations/named.ts';

const NUMBERS_AT_ONCE = 2_000;

export interface MentionedStation {
  readonly id: string;
  /** As the text has it: our number, or a partner's. */
  readonly number: string;
}

/** @param partnerOrgId null: the numbers of any partner count @returns in the order of the texts */
export async function findStationsInTexts(
  db: Db,
  partnerOrgId: string | null,
  texts: readonly string[],
): Promise<MentionedStation[][]> {
  const ofTexts = texts.map(listNumbersIn);
  const found: MentionedStation[] = [];
  for (const numbers of inSteps([...new Set(ofTexts.flat())], NUMBERS_AT_ONCE)) {
    for (const { id, stationNo } of await listStationsNamed(db, numbers, []))
      found.push({ id, number: stationNo });
    for (const one of await listMappingsNamed(db, [], numbers))
      if (one.platformStationId !== null && one.partnerOrgId === (partnerOrgId ?? one.partnerOrgId))
        found.push({ id: one.platformStationId, number: one.partnerStationNo });
  }
  const byNumber = Map.groupBy(found, ({ number }) => number);
  return ofTexts.map((numbers) => numbers.flatMap((number) => byNumber.get(number) ?? []));
}
