/** Leads from a restore back to paying (HLD-3). Without a hold, an admin can begin one here. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Descriptions, Flex, Input } from 'antd';
import dayjs from 'dayjs';
import { type ReactNode, useId, useState } from 'react';
import { Link } from 'react-router';
import {
  type HoldItems,
  holdPayments,
  type PaymentHold,
  resumePayments,
  showHoldItemsOptions,
  showPaymentHoldOptions,
} from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { newImportPath, orderPath } from '../../links.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { Page } from '../../parts/page.tsx';
import { instantOf } from '../../shanghai-time.ts';
import { useTexts } from '../../texts/language.ts';
import { UnknownPayments } from './unknown-payments.tsx';

const ACCESS_PAGES = [
  ['users', '/users'],
  ['tokens', '/users'],
  ['keys', '/partners'],
  ['callbacks', '/callbacks'],
] as const;

export function HoldPage() {
  const { paymentHold: words } = useTexts();
  const query = useQuery({ ...showPaymentHoldOptions(), staleTime: 0 });
  return (
    <Page title={words.title} about={words.about}>
      <Loaded query={query}>{({ hold }) => (hold === null ? <NoHold /> : <OnHold hold={hold} />)}</Loaded>
    </Page>
  );
}

function NoHold() {
  const { paymentHold: words } = useTexts();
  const [since, setSince] = useState('');
  const id = useId();
  const missing = since === '' ? {} : { missingSince: instantOf(dayjs(since)) };
  return (
    <Step title={words.noHold} about={words.whenToHold}>
      <div>
        <ActionButton
          role="admin"
          label={words.hold}
          title={words.hold}
          reason="required"
          about={
            <>
              <label htmlFor={id}>{words.since}</label>
              <Input
                id={id}
                type="datetime-local"
                max="9999-12-31T23:59"
                value={since}
                onChange={({ target }) => setSince(target.value)}
              />
            </>
          }
          run={(reason) => holdPayments({ body: { reason, ...missing }, throwOnError: true })}
        />
      </div>
    </Step>
  );
}

function OnHold({ hold }: { hold: NonNullable<PaymentHold['hold']> }) {
  const { paymentHold: words } = useTexts();
  const formats = useFormats();
  const query = useQuery({ ...showHoldItemsOptions(), staleTime: 0 });
  return (
    <>
      <Alert
        type="warning"
        showIcon
        title={`${words.onHold} · ${words.causes[hold.cause]}`}
        description={
          <>
            {hold.missingSince && <div>{words.missingSince(formats.time(hold.missingSince))}</div>}
            {hold.reason && <div>{[hold.heldBy, formats.time(hold.heldTime), hold.reason].join(' · ')}</div>}
          </>
        }
      />
      <Loaded query={query}>{(items) => <Steps {...items} />}</Loaded>
    </>
  );
}

function Steps({ orders, unknownReports, importedFiles, access }: HoldItems) {
  const { paymentHold: words } = useTexts();
  return (
    <>
      <Step title={words.stop} about={words.stopAbout}>
        {orders.length === 0 ? null : (
          <Flex gap={12} wrap>
            {words.orders}
            {orders.map(({ id, orderNo, partnerName }) => (
              <Link key={id} to={orderPath(id)}>
                {orderNo} {partnerName}
              </Link>
            ))}
          </Flex>
        )}
      </Step>
      <Step title={words.enter} about={words.enterAbout} />
      <Step title={words.import} about={words.importAbout}>
        <Flex gap={8} wrap>
          <LinkButton to={newImportPath('results')}>{words.results}</LinkButton>
          <LinkButton to={newImportPath('bank-lines')}>{words.statement}</LinkButton>
          <LinkButton to="/bank">{words.reconciliation}</LinkButton>
        </Flex>
      </Step>
      <Step title={words.book}>
        <UnknownPayments />
      </Step>
      <Step title={words.access} about={words.accessAbout}>
        <Descriptions
          size="small"
          column={1}
          items={ACCESS_PAGES.map(([key, path]) => ({
            key,
            label: <Link to={path}>{words[key]}</Link>,
            children: access[key].join(' · ') || '–',
          }))}
        />
      </Step>
      <Step title={words.end} about={unknownReports > 0 ? words.waiting(unknownReports) : words.resumeAbout}>
        <div>
          <ActionButton
            role="admin"
            label={words.resume}
            title={words.resume}
            about={
              <Flex vertical gap={8}>
                {importedFiles === 0 ? <Alert type="warning" showIcon title={words.noFiles} /> : null}
                {words.resumeAbout}
              </Flex>
            }
            reason="required"
            button={{ disabled: unknownReports > 0 }}
            run={(reason) => resumePayments({ body: { reason }, throwOnError: true })}
          />
        </div>
      </Step>
    </>
  );
}

function Step({ title, about, children }: { title: string; about?: string; children?: ReactNode }) {
  return (
    <Card size="small" title={title}>
      <Flex vertical gap={10}>
        {about && <div>{about}</div>}
        {children}
      </Flex>
    </Card>
  );
}
