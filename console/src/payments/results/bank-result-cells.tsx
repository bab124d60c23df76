/** The table cells that the list of bank results and the dialog of a transfer share. */
import type { PaymentReport } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';

const TONES = { OPEN: 'warn', BOOKED: 'good', REPEAT: 'neutral', DISMISSED: 'neutral' } as const;

export function BankResultTag({ status }: Pick<PaymentReport, 'status'>) {
  return <StateTag tone={TONES[status]}>{useTexts().bankResultStatuses[status]}</StateTag>;
}

export function Reported({
  bankResult: { outcome, resultTime, bankReason, serialNo },
}: {
  bankResult: Pick<PaymentReport, 'outcome' | 'resultTime' | 'bankReason' | 'serialNo'>;
}) {
  const { bankResults: words, resultOutcomes } = useTexts();
  const formats = useFormats();
  return (
    <>
      <div className="marks">
        {resultOutcomes[outcome]} {bankReason}
      </div>
      <div className="soft">
        {resultTime && formats.time(resultTime)}{' '}
        {serialNo && <span title={words.serialNo(serialNo)}>{serialNo}</span>}
      </div>
    </>
  );
}
