/** Texts for callbacks, and for the reasons that partners may read. */
import {
  DELIVERY_STATE_WORDS,
  EVENT_TYPE_WORDS,
  NO_RESPONSE_WORDS,
} from '../../../src/domain/events/event-words.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { Say } from '../texts/say.ts';

export const callbacks = (t: Say, language: Language) => ({
  title: t('Callbacks', '回调'),
  about: t(
    'A callback sends events to the URL of a partner or of another company system. An undelivered event is retried for three days.',
    '把事件发送到合作方或公司其他系统的地址。未送达的事件会重试三天。',
  ),
  empty: t(
    'There is no callback yet. API clients can also read events from the API.',
    '还没有回调。没有回调时，程序也可以通过接口读取事件。',
  ),
  audience: t('For', '对象'),
  event: t('Event', '事件'),
  company: t('The company’s systems', '公司系统'),
  partner: t('A partner', '合作方'),
  receiver: t('Receiver', '接收方'),
  actions: t('Actions', '操作'),
  create: t('New callback', '新建回调'),
  createAbout: t(
    'A partner receives only events about the bills that it has pushed. The company’s systems receive events about payment orders, payment lists and unmatched bank results.',
    '合作方只收到自己的报送和账单事件。公司系统收到付款单、付款清单和不符的银行结果事件。',
  ),
  url: t('Address', '地址'),
  urlHint: t(
    'Only host and port are shown afterwards, because the address may contain a key.',
    '保存后只显示域名和端口，因为地址中可能含有密钥。',
  ),
  created: t('The callback was created', '回调已创建'),
  shownOnce: t(
    'The signing secret is shown only now. Give it to the receiver in a safe way.',
    '签名密钥只显示这一次。请通过安全的方式交给接收方。',
  ),
  secret: t('Signing secret', '签名密钥'),
  close: t('I have saved it', '我已保存'),
  change: t('Change address', '更改地址'),
  changeAbout: t(
    'The signing secret does not change. Undelivered events are sent to the new address.',
    '签名密钥不变，待送达的事件将发送到新地址。',
  ),
  remove: t('Delete', '删除'),
  removeTitle: (origin: string) => t(`Delete the callback to ${origin}`, `删除到 ${origin} 的回调`),
  removeAbout: t(
    'Undelivered events will not be sent, and the callback’s delivery history will no longer be shown. The events can still be read from the API.',
    '待送达的事件不再发送，发送记录不再显示。事件仍可通过接口读取。',
  ),
  test: t('Test', '测试'),
  testTitle: (origin: string) => t(`Send a test event to ${origin}`, `向 ${origin} 发送测试事件`),
  testAbout: t(
    'Sends a signed test event, and waits up to 10 seconds.',
    '发送一条已签名的测试事件，最多等待 10 秒。',
  ),
  testPassed: (answer: string) =>
    t(`The test event was delivered (${answer})`, `测试事件已送达（${answer}）`),
  testFailed: (answer: string) =>
    t(`The test event was not delivered: ${answer}`, `测试事件未送达：${answer}`),
  replayAll: t('Replay undelivered', '重发未送达'),
  replayAllAbout: t(
    'Sends all pending and abandoned events now, and retries them for another three days.',
    '立即发送所有待送达和已放弃的事件，并重新重试三天。',
  ),
  replay: t('Replay', '重发'),
  replayAbout: t(
    'Sends the event again. It keeps its id, so the receiver can recognise a duplicate.',
    '再次发送该事件。事件编号不变，接收方可据此识别重复。',
  ),
  deliveries: t('Deliveries', '发送记录'),
  noDeliveries: t('There are no deliveries. They are kept for 30 days.', '没有发送记录。记录保留 30 天。'),
  time: t('Time', '时间'),
  state: t('State', '状态'),
  attempts: t('Attempts', '尝试次数'),
  lastAnswer: t('Last response', '最近应答'),
  nextTime: t('Next attempt', '下次尝试'),
  types: wordsIn(language, EVENT_TYPE_WORDS),
  states: wordsIn(language, DELIVERY_STATE_WORDS),
  noResponse: wordsIn(language, NO_RESPONSE_WORDS),
});

export const partnerReason = (t: Say) => ({
  label: t('Explanation for the partner (optional)', '给合作方的说明（可不填）'),
  given: (text: string) => t(`For the partner: ${text}`, `给合作方的说明：${text}`),
  hint: t('Visible to the partner. All other reasons stay internal.', '合作方可见。其他原因仅供内部查看。'),
});
