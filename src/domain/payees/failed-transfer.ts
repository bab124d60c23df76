/** The state of a failed transfer's card, and the key that ties an exported row to its owner (PYE-20, PYE-22). */
import { compareIds } from '../ids.ts';
import type { RowRefusal } from '../imports/import.ts';
import { fault } from '../stations/naming-faults.ts';
import type { Words } from '../words.ts';
import type { Version } from './judge-entry.ts';

export const CARD_STATES = ['NEEDED', 'WAITING', 'REPLACED', 'UNCHANGED'] as const;
export type CardState = (typeof CARD_STATES)[number];

export const CARD_STATE_WORDS: Words<CardState> = {
  NEEDED: { en: 'Needs a new card', zh: '待换卡' },
  WAITING: { en: 'New card awaits approval', zh: '新卡待批准' },
  REPLACED: { en: 'New card approved', zh: '新卡已批准' },
  UNCHANGED: { en: 'Same card, not on hold', zh: '原卡未止付' },
};

/** @param failedPayeeId the version to which the transfer was sent */
export function cardStateOf(
  inForce: Pick<Version, 'id' | 'status'> | undefined,
  failedPayeeId: string,
): CardState {
  if (inForce === undefined || inForce.status === 'HELD') return 'NEEDED';
  if (inForce.status === 'WAITING') return 'WAITING';
  return inForce.id === failedPayeeId ? 'UNCHANGED' : 'REPLACED';
}

interface OwnersCard {
  readonly stationId: string;
  readonly ownerId: string;
  /** An heir keeps the deceased owner's id, so only the name tells them apart (HAP-6). */
  readonly nameCode: string;
  /** The owner's newest version that was not rejected. */
  readonly versionId: string | undefined;
}

/** The letters keep a spreadsheet from reading the key as a number or a date. */
export function failureKeyOf({ stationId, ownerId, nameCode, versionId = '0' }: OwnersCard): string {
  return `S${stationId}H${ownerId}N${nameCode}V${versionId}`;
}

const OTHER_OWNER = fault(
  'EXPORT_OUTDATED',
  'The station and “Payee from” do not name the owner for whom this row was exported. Either the owner has changed, or a cell was edited. Export the failed transfers again.',
  '此行的电站和“收款起始账期”已不对应导出时的户主：户主有变更，或单元格被改动。请重新导出换卡表。',
);

const NEWER_CARD = fault(
  'EXPORT_OUTDATED',
  'Another card was entered for this owner after the export. To replace it, export the failed transfers again, or enter the card on the household’s page.',
  '导出之后，已为该户主录入了另一张卡。如需更换，请重新导出换卡表，或在农户页面录入。',
);

/** @param now the owner who would get the row's card */
export function faultOfFailureKey(key: string, now: OwnersCard): RowRefusal | null {
  const [, stationId, ownerId, nameCode, versionId] = /^S(\d+)H(\d+)N(\d+)V(0|[1-9]\d*)$/i.exec(key) ?? [];
  if (stationId !== now.stationId || ownerId !== now.ownerId || nameCode !== now.nameCode) return OTHER_OWNER;
  return compareIds(now.versionId ?? '0', versionId!) > 0 ? NEWER_CARD : null;
}
