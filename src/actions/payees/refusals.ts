/** Why a bank account is not entered or decided. No text quotes a number. */
import type { RowRefusal } from '../../domain/imports/import.ts';
import { ACCOUNT_STATUS_WORDS, ACCOUNT_WARNING_WORDS } from '../../domain/payees/account-words.ts';
import type { AccountStatus, AccountWarning } from '../../domain/payees/bank-account.ts';
import type { Change } from '../../domain/stations/periods.ts';
import { RefusedError, unconfirmed } from '../../errors/errors.ts';

export function noSuchAccount(): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_BANK_ACCOUNT', {
    en: 'There is no bank account record with this id.',
    zh: '该编号的账户记录不存在。',
  });
}

export function keyGivenUp(): RefusedError {
  return new RefusedError('conflict', 'ACCOUNT_UNREADABLE', {
    en:
      'The number of this account cannot be read, because its encryption ' +
      'key was lost and abandoned. Enter the account again.',
    zh: '该账户的密钥已丢失并已放弃，账号无法读取。请重新录入该账户。',
  });
}

export function monthNeeded(changes: readonly Change[]): RowRefusal {
  const months = changes.map(({ fromMonth }) => fromMonth);
  return {
    code: 'PAYEE_MONTH_NEEDED',
    message: {
      en:
        `The station has a new owner from ${months.join(' and from ')}. Fill in ` +
        '“Payee from”, so that it is clear whose account this is.',
      zh: `该电站自 ${months.join('、')} 起已过户。请填写“收款起始账期”，以确定这是哪位户主的账户。`,
    },
  };
}

export function wrongStatus(status: AccountStatus): RefusedError {
  const { en, zh } = ACCOUNT_STATUS_WORDS[status];
  return new RefusedError('conflict', 'ACCOUNT_STATUS_CHANGED', {
    en: `This is not possible, because the account record has the status “${en}”. Reload the page.`,
    zh: `该账户记录的状态为“${zh}”，无法执行此操作。请刷新后查看。`,
  });
}

export function notYours(): RefusedError {
  const detail = {
    en: 'You can withdraw only what you have entered. Rejecting needs the role “clerk”.',
    zh: '您只能撤销自己录入的账户。驳回需要“财务”角色。',
  };
  return new RefusedError('forbidden', 'ROLE_MISSING', detail, { role: 'clerk' });
}

export function ownerUnclear(): RefusedError {
  return new RefusedError('conflict', 'PAYEE_OWNER_UNCLEAR', {
    en:
      'Since this account was entered, its first month has been assigned to another ' +
      'owner. Reject the account, and enter it again for the right owner.',
    zh: '录入后，该记录的起始账期已归属另一位户主。请驳回，并为正确的户主重新录入。',
  });
}

/** @param warnings those of `all` that the request does not name */
export function warningsNotAccepted(
  warnings: readonly AccountWarning[],
  all: readonly AccountWarning[],
): RefusedError {
  const words = warnings.map((warning) => ACCOUNT_WARNING_WORDS[warning]);
  const detail = {
    en:
      'The account has warnings that you have not accepted: ' +
      `${words.map(({ en }) => en).join(', ')}. Check them, and approve again.`,
    zh: `该记录有您尚未确认的提醒：${words.map(({ zh }) => zh).join('、')}。请检查后重新批准。`,
  };
  return unconfirmed('WARNINGS_NOT_ACCEPTED', detail, { acceptedWarnings: all }, { warnings });
}

export function stillRunning(): RefusedError {
  return new RefusedError('conflict', 'IMPORT_STILL_RUNNING', {
    en: 'The import, or a decision on its payees, is still running. Wait for its end.',
    zh: '导入仍在进行，或其收款账户正在批准或驳回。请等待结束。',
  });
}

export function changedSinceShown(): RefusedError {
  return new RefusedError('conflict', 'PAYEES_CHANGED_SINCE_SHOWN', {
    en: 'The waiting payees or their warnings have changed since they were shown. Load them again, and check them.',
    zh: '显示之后，待批准的收款账户或其提醒已有变化。请刷新后重新检查。',
  });
}

export function nothingToDecide(): RefusedError {
  return new RefusedError('conflict', 'NOTHING_CHOSEN', {
    en: 'No payee of this import is awaiting approval, or each payee has a warning that you have not accepted.',
    zh: '此导入没有待批准的收款账户，或每个账户都有您尚未确认的提醒。',
  });
}
