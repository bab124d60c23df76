/**
 * Finds the names and codes of a text file that were written in another encoding than the file was read in (FIL-2).
 * Such bytes can be valid by chance, so only the resulting text shows the fault. A workbook needs no such check.
 */
import { isUtf8 } from 'node:buffer';
import iconv from 'iconv-lite';
import { GARBLED, type Reading } from '../domain/spellings.ts';

const MIXED_ENCODINGS = {
  fault: {
    en: 'seems to be garbled, because the file mixes encodings or is not in GBK. Type the text again, and save the file as CSV in UTF-8 or as XLSX',
    zh: '疑似乱码：文件混用了多种编码，或不是 GBK 编码。请重新输入该内容，并将文件另存为 UTF-8 编码的 CSV 文件或 XLSX 文件',
  },
};

/** @param encoding that in which the file was read; null for a workbook */
export function findGarbling(text: string, kind: 'text' | 'code', encoding: string | null): Reading | null {
  if (!/[^ -~]/.test(text)) return null;
  // The last two bytes of 衡 in UTF-8 are a wide space in GBK, which the cell has lost.
  if (encoding === 'gb18030') return [text, `${text}\u3000`].some(isOtherReadAsGbk) ? MIXED_ENCODINGS : null;
  if (encoding !== 'utf-8') return null;
  return isGbkReadAsUtf8(text) || (kind === 'code' && hasStraySign(text)) ? GARBLED : null;
}

const CHINESE_TEXT = /^(?=.*\p{sc=Han})[\s -~·×\u2010-\u2026\u3001-\u3011！-～\p{sc=Han}]+$/su;
const LATIN_WORDS = /^(?=.*[A-Za-z]{2})(?:[ -~]|(?<=[a-z])[À-ÿ]|(?<![a-z])[À-ÿ](?=[a-z]))+$/;

/** 张三 in UTF-8 becomes 寮犱笁, and Müller in Latin-1 becomes M黮ler. */
function isOtherReadAsGbk(text: string): boolean {
  const bytes = gbkOf(text);
  const meant = bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1');
  if (!CHINESE_TEXT.test(meant)) return LATIN_WORDS.test(meant);
  // A few real names, such as 濮存芳, are valid UTF-8 too. They begin with a usual character, and have few rare ones.
  const rareCount = countRare(meant);
  return rareCount === 0 || rareCount < countRare(text) || countRare(text[0]!) > 0;
}

/** GBK has the euro sign in one byte, which is a part of 一 in UTF-8. */
function gbkOf(text: string): Buffer {
  return iconv.encode(text, text.includes('€') ? 'gbk' : 'gb18030');
}

/** The usual Chinese characters are those of GB 2312. */
function areUsualInGbk(bytes: Buffer): boolean {
  return /^(?:[ -~]|[\xb0-\xf7][\xa1-\xfe])+$/.test(bytes.toString('latin1'));
}

function countRare(text: string): number {
  return (text.match(/[\p{sc=Han}\p{Co}]/gu) ?? []).filter((one) => !areUsualInGbk(gbkOf(one))).length;
}

const CHINESE_OR_KOREAN = /[\u4e00-\u9fff\p{sc=Hangul}]/u;

/** 茅馥芳 becomes é𥷼. `isGarbled` finds the names that become only narrow characters. */
function isGbkReadAsUtf8(text: string): boolean {
  return (
    !CHINESE_OR_KOREAN.test(text) && /[\u0800-\u{10ffff}]/u.test(text) && areUsualInGbk(Buffer.from(text))
  );
}

/** 鲁001 becomes ³001. Unlike a remark, a code has no use for such a sign, except for a dot between its parts. */
function hasStraySign(code: string): boolean {
  const rest = code.replace(/(?<=\w)·(?=\w)/g, '');
  return (
    /[^ -~]/.test(rest) &&
    !CHINESE_OR_KOREAN.test(rest) &&
    !LATIN_WORDS.test(rest) &&
    areUsualInGbk(Buffer.from(rest))
  );
}
