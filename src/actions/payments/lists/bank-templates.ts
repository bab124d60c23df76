/** Proposes a template from a bank's empty file, and saves what a person has made of it (TRF-4). The file is not kept. */
import { isDeepStrictEqual } from 'node:util';
import { maskedAccount } from '../../../domain/masked.ts';
import { bankOf } from '../../../domain/payees/banks.ts';
import {
  BANK_FILE_DELIMITERS,
  BATCH_TRANSFERS_MAX,
  faultOfAmounts,
  otherUnit,
  TEMPLATE_LIMITS,
  type TemplateLayout,
  unitOfNotes,
} from '../../../domain/payments/lists/bank-template.ts';
import { faultOfValues, needsPlace, sampleOf } from '../../../domain/payments/lists/batch-rows.ts';
import { COLUMNS_MIN, proposeRows } from '../../../domain/payments/lists/propose-layout.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { readForm } from '../../../files/read-table.ts';
import { FORM_VERSION } from '../../../files/write/form.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { openNumber } from '../../../store/payees/account-numbers.ts';
import { listVersions, type StoredVersion } from '../../../store/payees/versions.ts';
import {
  findLayout,
  insertTemplate,
  listTemplatesAtBank,
  templateIdOf,
} from '../../../store/payments/lists/bank-templates.ts';
import { type Batch, listTransfers, takeTemplateIfLive } from '../../../store/payments/lists/batches.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { noSuchAccount } from '../../payees/refusals.ts';
import { refuse } from '../refusals.ts';

/** The example transfers are left out. @throws RefusedError */
export async function proposeLayout(bytes: Uint8Array): Promise<TemplateLayout> {
  const { titleRows, columns, textLength } = TEMPLATE_LIMITS;
  const rowsMax = BATCH_TRANSFERS_MAX + 2 * titleRows + 1;
  const { name, format, encoding, delimiter, rows } = await readForm(bytes, rowsMax);
  const fits = rows.every(
    (cells) => cells.length <= columns && cells.every((text) => text.length <= textLength),
  );
  const proposed = fits ? proposeRows(rows) : null;
  if (proposed === null || Math.max(proposed.titleRows.length, proposed.footerRows?.length ?? 0) > titleRows)
    throw new RefusedError('invalid', 'NO_TEMPLATE_HEADINGS', {
      en: `The first sheet needs ${COLUMNS_MIN} to ${columns} headings, or an example of a transfer, in one of its first ${titleRows + 1} rows, and no cell above ${textLength} characters. Upload the bank’s template.`,
      zh: `第一个工作表的前 ${titleRows + 1} 行中须有一行含 ${COLUMNS_MIN} 至 ${columns} 个列标题，或一笔示例转账，且单元格不超过 ${textLength} 个字。请上传银行的模板。`,
    });
  const unit = unitOfNotes(rows);
  if (unit !== null && unit !== '分') throw new RefusedError('invalid', 'TEMPLATE_UNFIT', otherUnit(unit));
  const unicode = bytes[0] === 0xef && bytes[1] === 0xbb ? 'utf-8-bom' : 'utf-8';
  return {
    format: format === 'csv' || format === 'xlsx' ? format : 'xls',
    encoding: encoding === 'utf-8' ? unicode : 'gb18030',
    delimiter: BANK_FILE_DELIMITERS.find((one) => one === delimiter) ?? ',',
    sheetName: name,
    ...proposed,
    transfersMax: BATCH_TRANSFERS_MAX,
  };
}

export async function getPayingAccount(db: Db, id: string): Promise<StoredVersion> {
  const [account] = await listVersions(db, [id]);
  if (account?.kind !== 'PAYING') throw noSuchAccount();
  return account;
}

/**
 * @param isOfBank it also serves the other accounts at the bank that have no template of their own (TRF-13)
 * @throws RefusedError `TEMPLATE_UNFIT`
 */
export async function saveTemplate(
  store: Store,
  accountId: string,
  layout: TemplateLayout,
  actor: string,
  isOfBank = false,
): Promise<void> {
  await store.transaction('save bank template', async (tx) => {
    const account = await getPayingAccount(tx, accountId);
    const { subjectId, holder, lastFour } = account;
    const { fault } = sampleOf(layout, { ...account, accountNo: lastFour });
    if (fault !== null) throw new RefusedError('invalid', 'TEMPLATE_UNFIT', fault);
    const served = (await listTemplatesAtBank(tx, account)).filter(
      (one) => one.id === accountId || (isOfBank && one.isOfBank !== 0),
    );
    let isChanged = false;
    for (const one of served) {
      const isSame = isDeepStrictEqual(await findLayout(tx, templateIdOf(one.id)), layout);
      if (isSame && one.isOfBank === Number(isOfBank)) continue;
      await insertTemplate(tx, one.id, layout, actor, isOfBank);
      isChanged = true;
    }
    if (!isChanged) return;
    const templateColumns = layout.columns
      .map(({ heading, content, text }) => `${heading}=${content === 'CONSTANT' ? text : content}`)
      .join(', ');
    const after = { accountHolder: holder, accountNo: maskedAccount(lastFour), templateColumns };
    await recordOperation(tx, {
      actor,
      action: 'PAYING_ACCOUNT_TEMPLATE',
      target: subjectId,
      before: null,
      after: isOfBank ? { ...after, templateBank: bankOf(account) } : after,
      reason: null,
    });
  });
}

/** Gives the batch the newest template, if that can write it (TRF-10, TRF-11). @throws RefusedError `TEMPLATE_UNFIT` */
export async function takeTemplate(tx: Transaction, batch: Batch): Promise<void> {
  await requireFittingTemplate(tx, batch);
  await takeTemplateIfLive(tx, batch, FORM_VERSION);
}

export async function requireFittingTemplate(tx: Store | Transaction, batch: Batch): Promise<void> {
  const layout = (await findLayout(tx, batch.newestTemplateId!))!;
  const mayNotFit = layout.splitsByBank || layout.columns.some((one) => one.lengthMax || needsPlace(one));
  const transfers = mayNotFit ? await listTransfers(tx, tx.secretKeys, batch) : [];
  const payer = { ...batch, accountNo: openNumber(tx.secretKeys, batch.sealedNumber) };
  const fault = faultOfAmounts(layout) ?? faultOfValues(layout, payer, transfers);
  if (fault !== null)
    throw refuse('TEMPLATE_UNFIT', {
      en: `The bank template cannot write batch ${batch.batchNo}. ${fault.en}`,
      zh: `银行模板无法生成第 ${batch.batchNo} 批的文件。${fault.zh}`,
    });
}
