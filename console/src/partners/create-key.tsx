/**
 * Creates an API key. The page keeps the key and its secret in memory until the dialog is closed. The server stores
 * only the key's hash and the encrypted secret, and never shows them again.
 */
import { Flex, Radio } from 'antd';
import { useState } from 'react';
import { SIGNINGS, type Signing } from '../../../src/domain/partners/partner.ts';
import { KEY_LABEL_LENGTH_MAX } from '../../../src/domain/text-lengths.ts';
import { createCredential, type NewCredential } from '../api/client.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';
import { NewKey } from './new-key.tsx';

interface CreateKeyProps {
  readonly partnerOrgId: string;
  /** True if the partner already has the maximum number of valid keys. */
  readonly isFull: boolean;
}

export function CreateKey({ partnerOrgId, isFull }: CreateKeyProps) {
  const { partners: words } = useTexts();
  const [label, setLabel] = useState('');
  const [signing, setSigning] = useState<Signing>('NONE');
  const [createdKey, setCreatedKey] = useState<NewCredential | null>(null);
  const create = async () => {
    const { data } = await createCredential({
      path: { partnerOrgId },
      body: { label: label.trim(), signing },
      throwOnError: true,
    });
    setCreatedKey(data);
  };
  const reset = () => {
    setLabel('');
    setSigning('NONE');
  };
  const about = (
    <Flex vertical gap={12}>
      <span>{words.createKeyAbout}</span>
      <TextField
        label={words.label}
        hint={words.labelHint}
        autoFocus
        maxLength={KEY_LABEL_LENGTH_MAX}
        value={label}
        onChange={setLabel}
      />
      <fieldset className="choices">
        <legend>{words.signing}</legend>
        <Radio.Group
          value={signing}
          onChange={({ target }) => setSigning(target.value)}
          options={SIGNINGS.map((value) => ({ value, label: words.signings[value] }))}
        />
        <p className="soft" aria-live="polite">
          {words.signingEffects[signing]}
        </p>
      </fieldset>
    </Flex>
  );
  return (
    <>
      <ActionButton
        role="admin"
        label={words.createKey}
        about={isFull ? words.keysFull : about}
        reason="none"
        ready={!isFull}
        onOpen={reset}
        run={create}
      />
      {createdKey === null ? null : <NewKey credential={createdKey} close={() => setCreatedKey(null)} />}
    </>
  );
}
