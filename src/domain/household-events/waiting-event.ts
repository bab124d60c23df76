/** A roof has at most one event that awaits approval (HAP-1). */

export const ANOTHER_EVENT_WAITS = {
  code: 'HOUSEHOLD_EVENT_WAITING',
  message: {
    en:
      'Another request for this station is awaiting approval. Have it approved, or withdraw it. ' +
      'Meanwhile, you can stop payments or put a card on hold on the household’s page.',
    zh: '该电站已有一项变动待批准，请先批准或撤销。在此期间，可在农户页面对电站或收款账户止付。',
  },
} as const;
