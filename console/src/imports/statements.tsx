/** A person's statements about a bank's file: that all its rows are paid, and to which order and batch they belong. */

import { useQuery } from '@tanstack/react-query';
import { Card, Checkbox, Flex, Select } from 'antd';
import { checkImport, type Import, type ImportKind, showBatchesOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { unreadColumnsOf } from './preview.ts';
import type { CheckAgain } from './use-check-again.ts';

interface StatementsProps {
  readonly one: Import;
  readonly kind: ImportKind;
  readonly mayCheck: boolean;
  readonly check: CheckAgain;
}

export function Statements({ one, kind, mayCheck, check }: StatementsProps) {
  const { imports: words } = useTexts();
  const formats = useFormats();
  const rowsWith = (code: string) =>
    one.startedBy === null ? (one.refusals.find((refusal) => refusal.code === code)?.rows ?? 0) : 0;
  const asksAllPaid = one.allPaid || rowsWith('ALL_PAID_NOT_STATED') > 0;
  const mayBeOld = rowsWith('RESULT_MAY_BE_OLD');
  const asksBatch = one.paymentOrderId !== null && (one.batchNo !== null || rowsWith('BATCH_NOT_NAMED') > 0);
  if (!asksAllPaid && !asksBatch && mayBeOld === 0 && one.resultsConfirmedBecause === null) return null;
  return (
    <Card size="small">
      <Flex vertical gap={10} align="start">
        {asksBatch ? <BatchField one={one} mayCheck={mayCheck} check={check} /> : null}
        {asksAllPaid ? (
          <>
            <ResultColumn one={one} kind={kind} mayCheck={mayCheck} check={check} />
            <Checkbox
              checked={(check.isPending ? check.variables?.allPaid : undefined) ?? one.allPaid}
              disabled={!mayCheck}
              onChange={({ target }) => check.mutate({ allPaid: target.checked })}
            >
              <strong>{words.allPaid}</strong>
            </Checkbox>
          </>
        ) : null}
        {mayBeOld === 0 ? null : (
          <>
            <span>{words.mayBeOld(formats.count(mayBeOld))}</span>
            <ActionButton
              role={kind.role}
              label={words.confirmResults}
              about={words.confirmResultsAbout}
              reason="required"
              button={{ disabled: !mayCheck }}
              run={(because) =>
                checkImport({
                  path: { id: one.id },
                  body: { resultsConfirmedBecause: because },
                  throwOnError: true,
                })
              }
            />
          </>
        )}
        {one.resultsConfirmedBecause === null ? null : (
          <span>{words.resultsConfirmed(one.resultsConfirmedBecause)}</span>
        )}
      </Flex>
    </Card>
  );
}

/** The results may stand in a column that is not read (IMP-16). A cashier sees its values masked. */
function ResultColumn({ one, kind, mayCheck, check }: StatementsProps) {
  const { imports: words } = useTexts();
  const mayAssign = useHasRole(kind.role);
  const unread = one.startedBy === null ? unreadColumnsOf(one) : [];
  if (unread.length === 0) return <span>{words.allPaidAbout}</span>;
  if (!mayAssign) return <span>{words.clerkFindsResults}</span>;
  return (
    <>
      <span>{words.resultsMayBeUnread}</span>
      <Select<string>
        aria-label={words.resultColumn}
        placeholder={words.resultColumn}
        disabled={!mayCheck}
        value={null}
        options={unread.map(({ heading, samples }) => ({
          value: heading,
          label: `${heading} · ${samples.join(' ｜ ')}`,
        }))}
        onChange={(heading) =>
          check.mutate({ columns: [{ heading, name: 'paymentResult' }], allPaid: false })
        }
        style={{ width: 480, maxWidth: '100%' }}
      />
    </>
  );
}

function BatchField({ one, mayCheck, check }: Omit<StatementsProps, 'kind'>) {
  const { batches: words } = useTexts();
  const formats = useFormats();
  const { data, isPending } = useQuery(showBatchesOptions({ path: { id: one.paymentOrderId! } }));
  const fitting = one.fittingBatchNos ?? [];
  // If no batch fits, the rows are kept for a clerk once a batch is named.
  const offered = (data?.batches ?? []).filter(
    ({ batchNo }) => fitting.length === 0 || fitting.includes(batchNo) || batchNo === one.batchNo,
  );
  return (
    <>
      <strong>{words.which}</strong>
      {one.fittingBatchNos === null ? null : (
        <span className="soft">{fitting.length === 0 ? words.noneFits : words.onlyFitting}</span>
      )}
      <Select
        aria-label={words.batch}
        placeholder={words.batch}
        loading={isPending}
        disabled={!mayCheck}
        value={one.batchNo}
        options={offered.map(({ batchNo, projectCompanyName, amount }) => ({
          value: batchNo,
          label: `${words.batchNo(batchNo)} · ${projectCompanyName} · ${formats.money(amount)}`,
        }))}
        onChange={(batchNo: number) => check.mutate({ batchNo })}
        style={{ width: 480, maxWidth: '100%' }}
      />
    </>
  );
}
