/** A statement checks the people who have sent the payments and recorded their results. So they should not sign it off (REC-12). */
import { isSamePerson } from '../users/user-name.ts';
import type { Words } from '../words.ts';

/** From the least to the most. Only the person who has a bank file can change it. */
export const SIGNER_PART_WORDS = {
  NONE: { en: 'Neither downloaded bank files nor recorded results', zh: '未下载银行文件，也未录入银行结果' },
  RECORDED: { en: 'Recorded results', zh: '经手：录入银行结果' },
  DOWNLOADED: { en: 'Downloaded bank files', zh: '经手：下载银行文件' },
  BOTH: { en: 'Downloaded bank files and recorded results', zh: '经手：下载银行文件并录入银行结果' },
} satisfies Words;
export type SignerPart = keyof typeof SIGNER_PART_WORDS;
const PARTS = Object.keys(SIGNER_PART_WORDS) as SignerPart[];

export type Handlers = Readonly<Record<'downloaders' | 'recorders', readonly string[]>>;

function rankOf({ downloaders, recorders }: Handlers, name: string): number {
  const isAmong = (names: readonly string[]) => Number(names.some((one) => isSamePerson(one, name)));
  return 2 * isAmong(downloaders) + isAmong(recorders);
}

export const partOf = (handlers: Handlers, name: string): SignerPart => PARTS[rankOf(handlers, name)]!;

/** The clerks with the least part, if it is less than this person's. So some clerk can always sign off. */
export function listBetterSigners(handlers: Handlers, name: string, clerks: readonly string[]): string[] {
  const least = Math.min(...clerks.map((clerk) => rankOf(handlers, clerk)));
  return least < rankOf(handlers, name) ? clerks.filter((clerk) => rankOf(handlers, clerk) === least) : [];
}
