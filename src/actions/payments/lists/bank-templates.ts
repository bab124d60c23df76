/** Proposes a template from a bank's empty file, and saves what a person has made of it (TRF-4). The file is not kept. */
import { isDeepStrictEqual } from 'node:util';
import { maskedAccount, maskLongNumbers } from '../../../domain/masked.ts';
import {
  BANK_FILE_DELIMITERS,
  BATCH_TRANSFERS_MAX,
  faultOfLayout,
  proposeColumn,
  TEMPLATE_LIMITS,
  type TemplateLayout,
} from '../../../domain/payments/lists/bank-template.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { readForm } from '../../../files/read-table.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { listVersions, type StoredVersion } from '../../../store/payees/versions.ts';
import { findLayout, insertTemplate, templateIdOf } from '../../../store/payments/lists/bank-templates.ts';
import type { Store } from '../../../store/transaction.ts';
import { noSuchAccount } from '../../payees/refusals.ts';

/** Account, holder and amount. */
const COLUMNS_MIN = 3;

/** Rows below the headings are examples, and are left out. @throws RefusedError */
export async function proposeLayout(bytes: Uint8Array): Promise<TemplateLayout> {
  const { titleRows, columns, textLength } = TEMPLATE_LIMITS;
  const { name, format, encoding, delimiter, rows } = await readForm(bytes, titleRows + 1);
  const fits = rows.every(
    (cells) => cells.length <= columns && cells.every((text) => text.length <= textLength),
  );
  const ranks = fits ? rows.map(rankAsHeadings) : [];
  const best = Math.max(0, ...ranks);
  if (best === 0)
    throw new RefusedError('invalid', 'NO_TEMPLATE_HEADINGS', {
      en: `The first sheet needs ${COLUMNS_MIN} to ${columns} headings in one of its first ${titleRows + 1} rows, and no cell above ${textLength} characters. Upload the bank’s empty template.`,
      zh: `第一个工作表的前 ${titleRows + 1} 行中须有一行含 ${COLUMNS_MIN} 至 ${columns} 个列标题，且单元格不超过 ${textLength} 个字。请上传银行的空白模板。`,
    });
  const kept = rows.slice(0, ranks.indexOf(best) + 1).map((cells) => cells.map(maskLongNumbers));
  const unicode = bytes[0] === 0xef && bytes[1] === 0xbb ? 'utf-8-bom' : 'utf-8';
  return {
    format: format === 'csv' || format === 'xlsx' ? format : 'xls',
    encoding: encoding === 'utf-8' ? unicode : 'gb18030',
    delimiter: BANK_FILE_DELIMITERS.find((one) => one === delimiter) ?? ',',
    sheetName: name,
    titleRows: kept.slice(0, -1),
    columns: kept.at(-1)!.map(proposeColumn),
    transfersMax: BATCH_TRANSFERS_MAX,
  };
}

/** Known headings count most, then other words. 0: the row cannot have the headings. */
function rankAsHeadings(cells: readonly string[]): number {
  const words = cells.filter((text) => /\p{L}/u.test(text));
  const known = words.filter((text) => proposeColumn(text).content !== 'CONSTANT');
  return words.length < COLUMNS_MIN ? 0 : known.length * TEMPLATE_LIMITS.columns + words.length;
}

export async function getPayingAccount(db: Db, id: string): Promise<StoredVersion> {
  const [account] = await listVersions(db, [id]);
  if (account?.kind !== 'PAYING') throw noSuchAccount();
  return account;
}

/** @throws RefusedError `TEMPLATE_UNFIT` */
export async function saveTemplate(
  store: Store,
  accountId: string,
  layout: TemplateLayout,
  actor: string,
): Promise<void> {
  const fault = faultOfLayout(layout);
  if (fault !== null) throw new RefusedError('invalid', 'TEMPLATE_UNFIT', fault);
  await store.transaction('save bank template', async (tx) => {
    const { subjectId, holder, lastFour } = await getPayingAccount(tx, accountId);
    if (isDeepStrictEqual(await findLayout(tx, templateIdOf(accountId)), layout)) return;
    await insertTemplate(tx, accountId, layout, actor);
    const templateColumns = layout.columns
      .map(({ heading, content, text }) => `${heading}=${content === 'CONSTANT' ? text : content}`)
      .join(', ');
    const after = { accountHolder: holder, accountNo: maskedAccount(lastFour), templateColumns };
    await recordOperation(tx, {
      actor,
      action: 'PAYING_ACCOUNT_TEMPLATE',
      target: subjectId,
      before: null,
      after,
      reason: null,
    });
  });
}
