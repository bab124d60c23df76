/** The dialogs that create, test, change and delete callbacks, and replay their deliveries. */
import { App, Flex, Radio } from 'antd';
import { useState } from 'react';
import { CALLBACK_URL_LENGTH_MAX } from '../../../src/domain/events/delivery.ts';
import {
  type Callback,
  type CallbackDelivery,
  changeCallback,
  createCallback,
  deleteCallback,
  replayCallback,
  replayCallbackDelivery,
  testCallback,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { CopyableText } from '../parts/copyable-text.tsx';
import { TextField } from '../parts/field.tsx';
import { PartnerField } from '../parts/filter-fields.tsx';
import { SecretDialog } from '../parts/secret-dialog.tsx';
import { useTexts } from '../texts/language.ts';

const SMALL = { size: 'small' } as const;

export function CreateCallback() {
  const { callbacks: words } = useTexts();
  const [isForPartner, setForPartner] = useState(true);
  const [partnerOrgId, setPartnerOrgId] = useState<string | null>(null);
  const [url, setUrl] = useState('');
  const [secret, setSecret] = useState<string | null>(null);
  return (
    <>
      <ActionButton
        role="admin"
        label={words.create}
        reason="none"
        button={{ type: 'primary' }}
        ready={url.trim() !== '' && (!isForPartner || partnerOrgId !== null)}
        onOpen={() => {
          setForPartner(true);
          setPartnerOrgId(null);
          setUrl('');
        }}
        run={async () => {
          const body = { partnerOrgId: isForPartner ? partnerOrgId : null, url };
          setSecret((await createCallback({ body, throwOnError: true })).data.secret);
        }}
        about={
          <Flex vertical gap={12}>
            {words.createAbout}
            <Radio.Group
              aria-label={words.audience}
              value={isForPartner}
              onChange={({ target }) => setForPartner(target.value as boolean)}
              options={[
                { value: true, label: words.partner },
                { value: false, label: words.company },
              ]}
            />
            {isForPartner ? (
              <PartnerField value={partnerOrgId ?? undefined} onChange={setPartnerOrgId} />
            ) : null}
            <UrlField value={url} onChange={setUrl} />
          </Flex>
        }
      />
      {secret === null ? null : <NewSecret secret={secret} close={() => setSecret(null)} />}
    </>
  );
}

function UrlField({ value, onChange }: { value: string; onChange: (url: string) => void }) {
  const { callbacks: words } = useTexts();
  return (
    <TextField
      label={words.url}
      hint={words.urlHint}
      autoComplete="off"
      placeholder="https://"
      maxLength={CALLBACK_URL_LENGTH_MAX}
      value={value}
      onChange={onChange}
    />
  );
}

function NewSecret({ secret, close }: { secret: string; close: () => void }) {
  const { callbacks: words } = useTexts();
  return (
    <SecretDialog title={words.created} words={words} close={close}>
      <CopyableText name={words.secret} text={secret} />
    </SecretDialog>
  );
}

export function CallbackActions({ callback: { id, origin, pending, failed } }: { callback: Callback }) {
  const { callbacks: words } = useTexts();
  const { message } = App.useApp();
  const [url, setUrl] = useState('');
  return (
    <Flex gap={8} wrap>
      <ActionButton
        role="admin"
        label={words.test}
        title={words.testTitle(origin)}
        about={words.testAbout}
        reason="none"
        button={SMALL}
        run={async () => {
          const { isDelivered, answer } = (await testCallback({ path: { id }, body: {}, throwOnError: true }))
            .data;
          if (isDelivered) message.success(words.testPassed(answer));
          else message.error(words.testFailed(words.noResponse[answer] ?? answer), 10);
        }}
      />
      {pending + failed === 0 ? null : (
        <ActionButton
          role="admin"
          label={words.replayAll}
          about={words.replayAllAbout}
          reason="none"
          button={SMALL}
          run={() => replayCallback({ path: { id }, body: {} })}
        />
      )}
      <ActionButton
        role="admin"
        label={words.change}
        reason="none"
        button={SMALL}
        ready={url.trim() !== ''}
        onOpen={() => setUrl('')}
        run={() => changeCallback({ path: { id }, body: { url } })}
        about={
          <Flex vertical gap={12}>
            {words.changeAbout}
            <UrlField value={url} onChange={setUrl} />
          </Flex>
        }
      />
      <ActionButton
        role="admin"
        danger
        label={words.remove}
        title={words.removeTitle(origin)}
        about={words.removeAbout}
        reason="optional"
        button={SMALL}
        run={(reason) => deleteCallback({ path: { id }, body: optionalReason(reason) })}
      />
    </Flex>
  );
}

export function ReplayDelivery({ delivery: { id } }: { delivery: CallbackDelivery }) {
  const { callbacks: words } = useTexts();
  return (
    <ActionButton
      role="admin"
      label={words.replay}
      about={words.replayAbout}
      reason="none"
      button={SMALL}
      run={() => replayCallbackDelivery({ path: { id }, body: {} })}
    />
  );
}
