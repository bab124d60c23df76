/** Why a request about an import is refused. */
import { RefusedError } from '../../errors/errors.ts';

export function noSuchImport(importId: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_IMPORT', {
    en: `There is no import ${importId.slice(0, 40)}.`,
    zh: `导入 ${importId.slice(0, 40)} 不存在。`,
  });
}

export function startedAlready(startedBy: string): RefusedError {
  return new RefusedError('conflict', 'STARTED_ALREADY', {
    en: `${startedBy} has started this import already.`,
    zh: `${startedBy} 已启动此导入。`,
  });
}

export function notChecked(): RefusedError {
  return new RefusedError('conflict', 'IMPORT_NOT_CHECKED', {
    en: 'The file is still being checked, or it was refused. Only a file that has passed its check can be imported.',
    zh: '文件仍在检查中，或已被拒绝。只有通过检查的文件才能导入。',
  });
}

export function checkedAgain(): RefusedError {
  return new RefusedError('conflict', 'IMPORT_CHECKED_AGAIN', {
    en: 'The file was checked again in the meantime. Look at the new result, and confirm that.',
    zh: '文件已被重新检查。请查看新的结果后再确认。',
  });
}

export function checkOutdated(): RefusedError {
  return new RefusedError('conflict', 'IMPORT_CHECK_OUTDATED', {
    en: 'An earlier release of Rooftally has checked this file, by other rules. Check it again, and confirm the new result.',
    zh: '此文件由旧版本按旧规则检查。请重新检查，再确认新的结果。',
  });
}

export function basisChanged(): RefusedError {
  return new RefusedError('conflict', 'BASIS_CHANGED', {
    en:
      'Nothing was imported: the partner’s payment basis has changed since this file was ' +
      'checked, so its columns may mean something else. Upload the file again.',
    zh: '未导入任何内容：检查此文件之后，该合作方的付款依据已更改，各列的含义可能不同。请重新上传文件。',
  });
}

export function changedSinceCheck(rowNo: number): RefusedError {
  return new RefusedError('conflict', 'CHANGED_MEANWHILE', {
    en:
      `Nothing was imported: the data has changed since the check, and row ${rowNo} would now ` +
      'have a different effect than the preview showed. Upload the file again.',
    zh: `未导入任何内容：检查之后数据已有变化，第 ${rowNo} 行的导入结果将与预览不同。请重新上传文件。`,
  });
}

export function paidSinceCheck(): RefusedError {
  return new RefusedError('conflict', 'CHANGED_MEANWHILE', {
    en: 'Nothing was imported: months of this file were paid since the check, so it has consequences that were not shown. Upload the file again.',
    zh: '未导入任何内容：检查之后，此文件中的账期已有付款，导入的影响将与预览不同。请重新上传文件。',
  });
}

export function fileNotKept(): RefusedError {
  return new RefusedError('not-found', 'FILE_NOT_KEPT', {
    en: 'The file of this import was not kept. Upload it again.',
    zh: '此导入的文件未保留，请重新上传。',
  });
}

export function fileRemoved(): RefusedError {
  return new RefusedError('gone', 'FILE_REMOVED', {
    en: 'An admin has removed the file of this import. So it cannot be downloaded, checked again or started, and its refused rows cannot be downloaded. To import it, upload it again.',
    zh: '管理员已删除此导入的文件，因此无法再下载文件或被拒绝的行，也无法重新检查或确认导入。如需导入，请重新上传。',
  });
}

export function fileInUse(): RefusedError {
  return new RefusedError('conflict', 'FILE_IN_USE', {
    en: 'The file is still needed: it is being checked, or its bills are being imported. Remove it when that has ended.',
    zh: '文件仍在使用中：正在检查，或其中的账单正在导入。请在结束后再删除。',
  });
}

export function noSuchColumn(name: string, known: readonly string[]): RefusedError {
  return new RefusedError('invalid', 'NO_SUCH_COLUMN', {
    en: `This kind of import has no column “${name}”. Its columns are: ${known.join(', ')}.`,
    zh: `此类导入没有“${name}”列。可用的列：${known.join('、')}。`,
  });
}

export function partnerMissing(): RefusedError {
  return new RefusedError('malformed', 'PARTNER_NOT_NAMED', {
    en: 'Name the partner to which the file belongs.',
    zh: '请指定文件所属的合作方。',
  });
}

export function orderNotWanted(): RefusedError {
  return new RefusedError('malformed', 'ORDER_NOT_WANTED', {
    en:
      'Only an import of bank results can name a payment order. Leave ' +
      'the order out, or choose the kind “Bank results”.',
    zh: '只有银行结果属于付款单。请不要指定付款单，或改选该类型。',
  });
}

export function orderOfOtherPartner(): RefusedError {
  return new RefusedError('invalid', 'ORDER_OF_OTHER_PARTNER', {
    en: 'The payment order belongs to another partner.',
    zh: '该付款单属于其他合作方。',
  });
}
