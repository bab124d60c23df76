/** Why a household event is not filed or decided. */
import { ANOTHER_EVENT_WAITS } from '../../domain/household-events/waiting-event.ts';
import { RefusedError, unconfirmed } from '../../errors/errors.ts';
import { refuse } from '../payments/refusals.ts';

export const noSuchEvent = () =>
  new RefusedError('not-found', 'NO_SUCH_HOUSEHOLD_EVENT', {
    en: 'There is no household event with this id.',
    zh: '该编号的农户变动不存在。',
  });

export const anotherWaits = () => refuse(ANOTHER_EVENT_WAITS.code, ANOTHER_EVENT_WAITS.message);

export const decided = () =>
  refuse('HOUSEHOLD_EVENT_DECIDED', {
    en: 'This request has been decided already. Load the page again.',
    zh: '此项申请已有结果，请刷新后查看。',
  });

export const ownerChanged = () =>
  refuse('OWNER_CHANGED', {
    en:
      'The station’s recorded owners differ from the owners in the request. ' +
      'Check the household’s page, and submit a new request.',
    zh: '该电站登记的户主与申请不符。请查看农户页面后重新申请。',
  });

export const sameOwner = () =>
  refuse('SAME_OWNER', {
    en: 'This person is recorded as the owner already. If the house was sold, give the seller’s name too.',
    zh: '登记的户主已是此人。如果是房屋出售，请同时填写原户主姓名。',
  });

export const noCard = () =>
  refuse('NO_CARD_TO_HOLD', {
    en: 'This owner has no approved card. Enter one under Payees, or stop the station’s payments.',
    zh: '该户主没有已批准的银行卡。请在“收款账户”中录入，或对电站止付。',
  });

export const sameCard = () =>
  refuse('CARD_IS_HELD', {
    en: 'The new card is the same as the card that is being put on hold. Enter a different card, or leave it empty.',
    zh: '新卡就是需要止付的那张卡。请填写另一张卡，或暂不填写。',
  });

export const moneyChanged = (shown: string) =>
  unconfirmed(
    'MONEY_CHANGED_SINCE_SHOWN',
    {
      en: 'This request affects money, and the amounts have changed since your preview. Check the amounts again.',
      zh: '此项申请涉及钱款的处理，而金额与您预览时不同。请重新检查。',
    },
    { shown },
  );

export const otherCard = () =>
  new RefusedError('conflict', 'OTHER_CARD', {
    en: 'One of the chosen roofs does not have this card. Look at the preview again.',
    zh: '所选电站中有的并未使用这张银行卡，请重新查看预览。',
  });
