/** The API keys of a partner: create, replace, revoke, and whether requests must be signed. */
import { useQuery } from '@tanstack/react-query';
import { Card, Flex, Table, Typography } from 'antd';
import { VALID_KEYS_MAX } from '../../../src/domain/partners/partner.ts';
import {
  type Credential,
  changeSigning,
  type ListedPartner,
  listCredentialsOptions,
  revokeCredential,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { CreateKey } from './create-key.tsx';

export function Keys({ partner }: { partner: ListedPartner }) {
  const { partners: words } = useTexts();
  const { partnerOrgId } = partner;
  const query = useQuery(listCredentialsOptions({ path: { partnerOrgId } }));
  const validKeyCount = query.data?.items.filter((key) => key.live).length ?? 0;
  return (
    <Card
      title={words.apiKeys}
      size="small"
      extra={<CreateKey partnerOrgId={partnerOrgId} isFull={validKeyCount >= VALID_KEYS_MAX} />}
    >
      <Typography.Paragraph type="secondary">{words.keysAbout}</Typography.Paragraph>
      <Loaded query={query}>
        {({ items }) => (
          <KeyTable partnerOrgId={partnerOrgId} keys={items} isOnlyValidKey={validKeyCount === 1} />
        )}
      </Loaded>
    </Card>
  );
}

interface KeyTableProps {
  readonly partnerOrgId: string;
  readonly keys: readonly Credential[];
  /** True if only one valid key is left. */
  readonly isOnlyValidKey: boolean;
}

function KeyTable({ partnerOrgId, keys, isOnlyValidKey }: KeyTableProps) {
  const { partners: words } = useTexts();
  const formats = useFormats();
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
    <section className="wide" aria-label={words.apiKeys} tabIndex={0}>
      <Table<Credential>
        size="small"
        rowKey="id"
        pagination={false}
        dataSource={[...keys]}
        locale={{ emptyText: words.noKeys }}
        columns={[
          { title: words.label, render: (_, key) => key.label || `${words.key} ${key.id}` },
          { title: words.created, render: (_, key) => formats.time(key.createTime) },
          {
            title: words.state,
            render: (_, key) =>
              key.revokedAt === null ? (
                <StateTag tone="good">{words.valid}</StateTag>
              ) : (
                words.revoked(formats.time(key.revokedAt))
              ),
          },
          { title: words.signing, render: (_, key) => words.signings[key.signing] },
          {
            title: '',
            align: 'right',
            render: (_, key) =>
              key.live ? (
                <KeyActions partnerOrgId={partnerOrgId} credential={key} isOnlyValidKey={isOnlyValidKey} />
              ) : null,
          },
        ]}
      />
    </section>
  );
}

interface KeyActionsProps {
  readonly partnerOrgId: string;
  readonly credential: Credential;
  readonly isOnlyValidKey: boolean;
}

/** A key whose `signing` is NONE was created without a signing secret, so it can only be revoked. */
function KeyActions({ partnerOrgId, credential, isOnlyValidKey }: KeyActionsProps) {
  const { partners: words } = useTexts();
  const { id, signing, label } = credential;
  const path = { partnerOrgId, id };
  const mustSign = signing === 'REQUIRED';
  return (
    <Flex gap={8} justify="end">
      {signing === 'NONE' ? null : (
        <ActionButton
          role="admin"
          label={mustSign ? words.allowUnsigned : words.requireSigning}
          about={mustSign ? words.allowUnsignedAbout : words.requireSigningAbout}
          reason="none"
          button={{ size: 'small' }}
          run={() =>
            changeSigning({
              path,
              body: { signing: mustSign ? 'OPTIONAL' : 'REQUIRED' },
              throwOnError: true,
            })
          }
        />
      )}
      <ActionButton
        role="admin"
        danger
        label={words.revoke}
        title={words.revokeTitle(label || id)}
        about={isOnlyValidKey ? `${words.revokeAbout} ${words.lastKeyAbout}` : words.revokeAbout}
        reason="required"
        button={{ size: 'small' }}
        run={(reason) => revokeCredential({ path, body: { reason }, throwOnError: true })}
      />
    </Flex>
  );
}
