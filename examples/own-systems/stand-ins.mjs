// Invented data, and stand-ins for the partner, the approver, the bank and an unreliable network.

export const PARTNER_ID = '860101';

const today = Temporal.Now.plainDateISO('Asia/Shanghai');
/** The three months before this one. The first was paid before the changeover. */
export const MONTHS = [3, 2, 1].map((months) => today.subtract({ months }).toPlainYearMonth().toString());

const cardOf = (holder, accountNo) => ({ holder, accountNo, bankName: '示例农村商业银行齐河支行' });

export const ROOFS = [
  { id: '77001', rent: '110.00', card: cardOf('杨桂英', '9900003714250201634') },
  { id: '77002', rent: '120.00', card: cardOf('程文斌', '9900003714250202582') },
  { id: '77003', rent: '130.00', card: cardOf('胡桂英', '9900003714250203530') },
  { id: '77004', rent: '140.00', card: cardOf('赵春山', '9900003714250204471') },
];
export const SALE = {
  fromMonth: MONTHS[2],
  card: cardOf('李秀兰', '9900003714250205429'),
  reason: 'Contract of sale 118',
};

export async function pushPartnerBills(url, key) {
  const stations = ROOFS.map(({ id, rent }) => ({
    partnerStationNo: `XY-${id}`,
    bills: MONTHS.map((billYearMonth) => ({ billYearMonth, rent })),
  }));
  const response = await fetch(`${url}/api/v1/pushes`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${key}`,
      'content-type': 'application/json',
      'idempotency-key': 'first',
    },
    body: JSON.stringify({ stations }),
  });
  const answer = await response.json();
  if (answer.code !== 'ACCEPTED') throw new Error(`The push was refused: ${JSON.stringify(answer)}`);
}

/** In a company, a person reads the subject and its warnings. */
export function askApprover(subject, warnings) {
  console.log(`Approved ${subject}${warnings.length === 0 ? '' : `, despite ${warnings.join(', ')}`}`);
  return true;
}

/** Pays whatever it gets, also twice. One transfer fails, and another comes back. */
export class Bank {
  results = [];

  transfer({ reference, amount, payee }) {
    const time = new Date().toISOString();
    const results =
      payee.holder === '胡桂英'
        ? [{ outcome: 'FAILED', reason: '余额不足', failedTime: time }]
        : [{ outcome: 'PAID', amount, paidTime: time }];
    if (payee.holder === '赵春山')
      results.push({ outcome: 'RETURNED', reason: '账户已销户', returnedTime: time, blamesAccount: true });
    this.results.push(...results.map((result) => ({ reference, ...result })));
    const outcomes = results.map(({ outcome }) => outcome).join(', then ');
    console.log(`Bank: ${amount} to ${payee.holder} (${payee.accountNo.slice(-4)}): ${outcomes}`);
  }
}

const sentBefore = new Set();

/** Loses the first response to each POST and to each page of a payment list, after Rooftally has done the work. */
export async function unreliableFetch(url, request) {
  const response = await fetch(url, request);
  const key = `${url} ${request.body}`;
  if (sentBefore.has(key) || (request.method === 'GET' && !url.includes('payment-list'))) return response;
  const body = await response.text();
  // Of a submit, the response that names the new order is lost.
  if (body === '{"paymentOrderId":null}') return new Response(body, response);
  sentBefore.add(key);
  throw new Error('The response was lost');
}
