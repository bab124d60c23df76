/** Says that a submitter of the order set the auditor's password or identity shortly before the audit. */
import { Alert } from 'antd';
import type { PaymentOrderDetail } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { useTexts } from '../../texts/language.ts';

export function AuditorNotice({ order: { audited, auditorAccountChanges } }: { order: PaymentOrderDetail }) {
  const { people: words } = useTexts();
  const formats = useFormats();
  if (audited === null || auditorAccountChanges.length === 0) return null;
  const lines = auditorAccountChanges.map(({ change, actor, time }) => (
    <div key={change + time}>{words.auditorAccount[change](actor, formats.time(time))}</div>
  ));
  return <Alert type="warning" showIcon title={words.confirmAuditor(audited.actor)} description={lines} />;
}
