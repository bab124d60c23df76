/** Leads from a hold back to paying (HLD-3). Without a hold, an admin can begin one here. */

import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Descriptions, Flex, Input } from 'antd';
import dayjs from 'dayjs';
import { type ReactNode, useId, useState } from 'react';
import { Link } from 'react-router';
import { LOST_DATA } from '../../../../src/domain/payments/hold/lost-data.ts';
import { isSamePerson } from '../../../../src/domain/users/user-name.ts';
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
import { useLanguage, useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';
import { EvidenceOfBank } from './bank-evidence.tsx';
import { GapQuestion } from './gap-question.tsx';
import { UnknownPayments } from './unknown-payments.tsx';

const ACCESS_PAGES = [
  ['users', '/users'],
  ['tokens', '/users'],
  ['keys', '/partners'],
  ['callbacks', '/callbacks'],
] as const;

/** The lines of a new statement are matched in the background. */
const RELOAD_MS = 5_000;

export function HoldPage() {
  const { paymentHold: words } = useTexts();
  const query = useQuery({ ...showPaymentHoldOptions(), staleTime: 0 });
  const open = useQuery({ ...showHoldItemsOptions(), staleTime: 0, refetchInterval: RELOAD_MS });
  const show = ({ hold }: PaymentHold) => (
    <Loaded query={open}>
      {(items) => (hold ? <OnHold hold={hold} {...items} /> : <NoHold {...items} />)}
    </Loaded>
  );
  return (
    <Page title={words.title} about={words.about}>
      <GapQuestion />
      <Loaded query={query}>{show}</Loaded>
    </Page>
  );
}

function NoHold({ evidence }: HoldItems) {
  const { paymentHold: words } = useTexts();
  const [since, setSince] = useState('');
  const id = useId();
  const missing = since === '' ? {} : { missingSince: instantOf(dayjs(since)) };
  return (
    <Step title={words.noHold} about={words.whenToHold}>
      {evidence && <EvidenceOfBank evidence={evidence} isOnHold={false} />}
      <div>
        <ActionButton
          role="admin"
          label={words.hold}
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

function OnHold({ hold, ...items }: HoldItems & { hold: NonNullable<PaymentHold['hold']> }) {
  const { paymentHold: words } = useTexts();
  const formats = useFormats();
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
      {hold.missingSince === null ? (
        <Step title={words.resume} about={words.noLoss}>
          {items.unknownReports > 0 && <UnknownPayments />}
          <Resume unknownReports={items.unknownReports} evidence={null} />
        </Step>
      ) : (
        <Steps {...items} />
      )}
    </>
  );
}

function Steps({ orders, unknownReports, evidence, access }: HoldItems) {
  const { language, texts } = useLanguage();
  const { paymentHold: words } = texts;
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
      <Step title={words.enter} about={words.enterAbout}>
        <ol style={{ margin: 0 }}>
          {Object.entries(LOST_DATA).map(([subject, { what, todo }]) => (
            <li key={subject}>
              {what[language]} <div className="soft">{todo[language]}</div>
            </li>
          ))}
        </ol>
      </Step>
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
      <Step title={words.evidence}>{evidence && <EvidenceOfBank evidence={evidence} isOnHold />}</Step>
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
      <Step title={words.end} about={words.resumeAbout}>
        <Resume unknownReports={unknownReports} evidence={evidence} />
      </Step>
    </>
  );
}

function Resume({ unknownReports, evidence }: Pick<HoldItems, 'unknownReports' | 'evidence'>) {
  const { paymentHold: words } = useTexts();
  const isUnproved = evidence?.isProved === false;
  const me = useMe();
  const explainer = evidence?.explained?.actor;
  const awaitsOther = isUnproved && (explainer === undefined || isSamePerson(explainer, me?.name ?? ''));
  const ofBank = isUnproved && (explainer === undefined ? words.twoPeople : words.secondPerson(explainer));
  const warning = unknownReports > 0 ? words.waiting(unknownReports) : ofBank;
  const alert = warning && <Alert type="warning" showIcon title={warning} />;
  return (
    <>
      {alert}
      <div>
        <ActionButton
          role="admin"
          label={words.resume}
          about={alert || words.resumeNow}
          reason="required"
          button={{ disabled: unknownReports > 0 || awaitsOther }}
          run={(reason) => resumePayments({ body: { reason }, throwOnError: true })}
        />
      </div>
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
