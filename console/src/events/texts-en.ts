/** English texts for callbacks, and for the reasons that partners may read. */
import {
  DELIVERY_STATE_WORDS,
  EVENT_TYPE_WORDS,
  NO_RESPONSE_WORDS,
} from '../../../src/domain/events/event-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type * as zh from './texts-zh.ts';

export const callbacks: typeof zh.callbacks = {
  title: 'Callbacks',
  about:
    'Addresses of partners and of the company’s systems to which events are sent. An undelivered event is retried for three days.',
  empty: 'There is no callback yet. Programs can also read events from the API.',
  audience: 'For',
  event: 'Event',
  company: 'The company’s systems',
  partner: 'A partner',
  receiver: 'Receiver',
  actions: 'Actions',
  create: 'New callback',
  createAbout:
    'A partner gets only the events of its own pushes and bills. The company’s systems get those of orders, payment lists and unmatched results.',
  url: 'Address',
  urlHint: 'Only host and port are shown afterwards, because the address may contain a key.',
  created: 'The callback was created',
  shownOnce: 'The signing secret is shown only now. Give it to the receiver in a safe way.',
  secret: 'Signing secret',
  close: 'I have saved it',
  change: 'Change address',
  changeAbout: 'The signing secret stays. Waiting events go to the new address.',
  remove: 'Delete',
  removeTitle: (origin) => `Delete the callback to ${origin}`,
  removeAbout:
    'Waiting events are not sent, and its deliveries are no longer shown. The API still has the events.',
  test: 'Test',
  testTitle: (origin) => `Send a test event to ${origin}`,
  testAbout: 'Sends a signed test event, and waits up to 10 seconds.',
  testPassed: (answer) => `The test event was delivered (${answer})`,
  testFailed: (answer) => `The test event was not delivered: ${answer}`,
  replayAll: 'Replay undelivered',
  replayAllAbout: 'Sends all waiting and given-up events now, and retries them for another three days.',
  replay: 'Replay',
  replayAbout: 'Sends the event again. It keeps its id, so the receiver can recognise a repeat.',
  deliveries: 'Deliveries',
  noDeliveries: 'There are no deliveries. They are kept for 30 days.',
  time: 'Time',
  state: 'State',
  attempts: 'Attempts',
  lastAnswer: 'Last response',
  nextTime: 'Next attempt',
  types: wordsIn('en', EVENT_TYPE_WORDS),
  states: wordsIn('en', DELIVERY_STATE_WORDS),
  noResponse: wordsIn('en', NO_RESPONSE_WORDS),
};

export const partnerReason: typeof zh.partnerReason = {
  label: 'Explanation for the partner (optional)',
  given: (text) => `For the partner: ${text}`,
  hint: 'Visible to the partner. All other reasons stay internal.',
};
