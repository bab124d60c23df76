/** Only in the demo: says what a visitor does next, and brings the files of partners and of the pretended bank (DEM-2). */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Alert, Button, Flex } from 'antd';
import { useNavigate } from 'react-router';
import type { DemoFile } from '../../../src/domain/overview/demo.ts';
import { STEP_OF_LINE } from '../../../src/domain/overview/steps.ts';
import { type Demo, showDemo, type Today } from '../api/client.ts';
import { addFiles } from '../imports/drop/dropped-files.ts';
import { newImportPath } from '../links.ts';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';

/** @param version changes when the steps do */
export function DemoGuide({ answer, version }: { answer: Today; version: string }) {
  const { demoGuide: words } = useTexts();
  const navigate = useNavigate();
  const other = useMe()?.name === 'wang' ? 'lin' : 'wang';
  // The answer is not kept for the next visit, which would offer files that were imported meanwhile.
  const { data: offers } = useQuery({
    queryKey: ['demo offers', version],
    queryFn: async () => (await showDemo({ throwOnError: true })).data.offers,
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  if (!offers) return null;
  const advice = adviceOf(answer, offers);
  const files: readonly DemoFile[] = advice === 'bills' || advice === 'bank' ? offers[advice] : [];
  const take = () => {
    const made = files.map(({ name, text }) => new File([text], name, { type: 'text/csv' }));
    addFiles(made, undefined, advice === 'bills' ? { kind: 'bills' } : {});
    void navigate(newImportPath(undefined));
  };
  return (
    <Alert
      type="info"
      role="region"
      aria-label={words.title}
      title={
        <Flex gap="6px 12px" align="center" wrap>
          <span style={{ flex: '1 1 20em' }}>
            <strong>{words.title}</strong> {words.advice(other)[advice]}
          </span>
          {files.map(({ name, text }, at) => (
            <a key={name} download={name} title={name} href={`data:text/csv,${encodeURIComponent(text)}`}>
              {words.save(files.length > 1 ? at + 1 : null)}
            </a>
          ))}
          {files.length === 0 ? null : (
            <Button type="primary" onClick={take}>
              {advice === 'bills' ? words.importBills : words.importAnswer}
            </Button>
          )}
        </Flex>
      }
    />
  );
}

function adviceOf({ steps, inbox }: Today, offers: NonNullable<Demo['offers']>) {
  const isOpen = (name: string) => steps.some(({ step, state }) => step === name && state === 'OPEN');
  const audits = inbox.filter(({ code }) => STEP_OF_LINE[code] === 'AUDIT');
  if (offers.bills.length > 0) return 'bills';
  if (isOpen('RESULTS') && offers.bank.length > 0) return 'bank';
  if (isOpen('CHECK')) return 'check';
  if (inbox.some(({ code, isYours }) => code === 'HOUSEHOLD_EVENT_WAITING' && isYours)) return 'sale';
  if (inbox.some(({ code }) => code === 'ORDER_REVISE')) return 'revise';
  if (isOpen('ORDER')) return 'order';
  if (audits.length > 0) return audits.some(({ isYours }) => isYours) ? 'audit' : 'otherClerk';
  if (isOpen('BANK')) return 'files';
  if (offers.bank.length > 0) return 'bank';
  if (isOpen('RECONCILE')) return 'signOff';
  return inbox.length > 0 ? 'inbox' : 'done';
}
