/**
 * The dialogs in which a clerk books or dismisses open bank results, and the notice that says how many were decided and
 * why the others were refused.
 */
import { Alert, Flex } from 'antd';
import { centsOf, centsText } from '../../../../src/domain/decimal-text.ts';
import { inSteps } from '../../../../src/domain/in-steps.ts';
import {
  decideUnmatchedResults,
  type ListPaymentReportsData,
  listPaymentReports,
  type PaymentReport,
  type UnmatchedResultDecisions,
} from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { useTexts } from '../../texts/language.ts';

const DECISIONS = ['BOOK', 'DISMISS'] as const;
const RESULTS_PER_REQUEST = 200;

export type Decided = UnmatchedResultDecisions;

/**
 * All open results that match a list's filters, up to `newestId`. Newer results are left alone, because the clerk has
 * not seen them.
 */
interface AllOpen {
  readonly filters: NonNullable<ListPaymentReportsData['query']>;
  readonly newestId: string;
}

interface DecideProps {
  readonly ticked: readonly PaymentReport[];
  /**
   * Null if the whole list is loaded. The clerk then ticks the results, and "Book all" and "Dismiss all" are not
   * offered.
   */
  readonly all: AllOpen | null;
  readonly onDecided: (decided: Decided) => void;
}

export function DecideButtons({ ticked, all, onDecided }: DecideProps) {
  const { unmatched: words } = useTexts();
  const formats = useFormats();
  const count = formats.count(ticked.length);
  const cents = ticked.reduce((sum, { amount }) => sum + centsOf(amount), 0n);
  const takesAll = all !== null && ticked.length === 0;
  return DECISIONS.map((decision) => {
    const { label, about, all: labelOfAll } = words.decisions[decision];
    const text = takesAll ? labelOfAll : label(count);
    return (
      <ActionButton
        key={decision}
        role="clerk"
        label={text}
        about={
          <Flex vertical gap={8}>
            <strong>
              {takesAll ? words.everyOpen : words.chosen(count, formats.money(centsText(cents)))}
            </strong>
            {about}
            {decision === 'BOOK' ? <AddedPayments results={ticked} takesAll={takesAll} /> : null}
          </Flex>
        }
        reason="required"
        danger={decision === 'DISMISS'}
        button={{ disabled: !takesAll && ticked.length === 0 }}
        run={async (reason) => {
          const results = takesAll ? await readAllOpen(all) : ticked;
          onDecided(await decideInPieces(results, decision, reason));
        }}
      />
    );
  });
}

/**
 * Booking a payment adds to the bill's payments, and replaces none. So this warns of each bill that would have several
 * payments, and shows its new total.
 */
function AddedPayments({ results, takesAll }: { results: readonly PaymentReport[]; takesAll: boolean }) {
  const { unmatched: words } = useTexts();
  const formats = useFormats();
  if (takesAll) return <Alert type="warning" showIcon title={words.adds} description={words.tickForTotals} />;
  const lines = [...new Set(results.flatMap(({ orderBillId }) => orderBillId ?? []))].flatMap((id) => {
    const own = results.filter(({ orderBillId, outcome }) => orderBillId === id && outcome !== 'UNCLEAR');
    const payments = own.filter(({ outcome }) => outcome === 'PAID').length;
    if (payments === 0) return [];
    const { householdName, partnerStationNo, billYearMonth, billAmount, paidAmount } = own[0]!;
    if (payments === 1 && centsOf(paidAmount) === 0n) return [];
    const total = own.reduce(
      (sum, { outcome, amount }) => (outcome === 'PAID' ? sum + centsOf(amount) : sum - centsOf(amount)),
      centsOf(paidAmount),
    );
    const [paid, after, bill] = [paidAmount, centsText(total), billAmount!].map((one) => formats.money(one));
    return (
      <div key={id}>
        {words.total(`${householdName ?? partnerStationNo} ${billYearMonth}`, paid!, after!, bill!)}
      </div>
    );
  });
  return lines.length === 0 ? null : <Alert type="warning" showIcon title={words.adds} description={lines} />;
}

type Chosen = Pick<PaymentReport, 'id'>;

async function readAllOpen({ filters, newestId }: AllOpen): Promise<Chosen[]> {
  const results: Chosen[] = [];
  let cursor: string | undefined;
  do {
    const query = { ...filters, status: 'OPEN' as const, limit: RESULTS_PER_REQUEST, cursor };
    const { data } = await listPaymentReports({ query, throwOnError: true });
    results.push(...data.items.filter(({ id }) => BigInt(id) <= BigInt(newestId)));
    cursor = data.nextCursor ?? undefined;
  } while (cursor !== undefined);
  return results;
}

async function decideInPieces(
  results: readonly Chosen[],
  decision: (typeof DECISIONS)[number],
  reason: string,
): Promise<Decided> {
  const ids = results.map(({ id }) => id);
  const total: Decided = { decided: 0, refused: [] };
  for (const [step, some] of [...inSteps(ids, RESULTS_PER_REQUEST)].entries()) {
    const body = { ids: some, decision, reason, withTransfer: true };
    const { data } = await decideUnmatchedResults({ body, throwOnError: true });
    total.decided += data.decided;
    // A request also decides the other months of its transfers. So a later request may find some results already
    // decided, which is no error.
    total.refused.push(...data.refused.filter(({ code }) => step === 0 || code !== 'ALREADY_DECIDED'));
  }
  return total;
}

export function DecidedNotice({ decided: { decided, refused } }: { decided: Decided }) {
  const { unmatched: words } = useTexts();
  const formats = useFormats();
  const done = words.decided(formats.count(decided));
  if (refused.length === 0) return <Alert type="success" showIcon title={done} />;
  const messages = refused.map(({ message }) => message);
  return (
    <Alert
      type="warning"
      showIcon
      title={`${done} · ${words.notDecided(formats.count(refused.length))}`}
      description={[...new Set(messages)].map((message) => (
        <div key={message}>
          {words.counted(formats.count(messages.filter((one) => one === message).length), message)}
        </div>
      ))}
    />
  );
}
