/** The tokens for programs. Admins create and revoke them; a new token is shown once. */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Flex, Radio, Typography } from 'antd';
import { useState } from 'react';
import { DUTIES, type Duty } from '../../../src/domain/users/duty.ts';
import { PROGRAM_NAME_LENGTH_MAX } from '../../../src/domain/users/program-token.ts';
import {
  createProgramToken,
  listProgramTokensInfiniteOptions,
  type ProgramToken,
  revokeProgramToken,
  type UserRole,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { CopyableText } from '../parts/copyable-text.tsx';
import { TextField } from '../parts/field.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { SecretDialog } from '../parts/secret-dialog.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { RolesField } from './roles-field.tsx';

export function ProgramTokens() {
  const { people } = useTexts();
  const { tokens: words } = people;
  const formats = useFormats();
  const isAdmin = useHasRole('admin');
  const query = useInfiniteQuery({ ...listProgramTokensInfiniteOptions(), ...PAGED });
  return (
    <>
      <Flex justify="space-between" align="flex-end" gap={16} wrap style={{ marginTop: 16 }}>
        <div>
          <Typography.Title level={2} style={{ fontSize: 18, fontWeight: 500, margin: 0 }}>
            {words.title}
          </Typography.Title>
          <Typography.Text type="secondary">{words.about}</Typography.Text>
        </div>
        <CreateToken />
      </Flex>
      <RecordTable<ProgramToken>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey="id"
        columns={[
          { title: words.name, dataIndex: 'name' },
          {
            title: words.rights,
            render: (_, { roles, duty }) =>
              duty !== null
                ? words.limitedTo(words.dutyNames[duty])
                : roles.map((role) => people.roleNames[role]).join(', '),
          },
          {
            title: people.state,
            render: (_, { state }) =>
              state === 'VALID' ? (
                words.states[state]
              ) : (
                <StateTag tone={state === 'REVOKED' ? 'neutral' : 'warn'}>{words.states[state]}</StateTag>
              ),
          },
          { title: words.createdBy, render: (_, { createdBy }) => createdBy ?? words.byCommand },
          { title: people.created, dataIndex: 'createTime', render: (time: string) => formats.time(time) },
          ...(isAdmin
            ? [
                {
                  title: people.actions,
                  render: (_: unknown, token: ProgramToken) => <Revoke token={token} />,
                },
              ]
            : []),
        ]}
      />
    </>
  );
}

function CreateToken() {
  const { tokens: words } = useTexts().people;
  const [name, setName] = useState('');
  const [roles, setRoles] = useState<UserRole[]>([]);
  const [duty, setDuty] = useState<Duty | null>(null);
  const [token, setToken] = useState<string | null>(null);
  return (
    <>
      <ActionButton
        role="admin"
        label={words.create}
        reason="none"
        ready={name.trim() !== ''}
        onOpen={() => {
          setName('');
          setRoles([]);
          setDuty(null);
        }}
        run={async () => {
          const body = duty === null ? { name, roles } : { name, duty };
          const { data } = await createProgramToken({ body, throwOnError: true });
          setToken(data.token);
        }}
        about={
          <Flex vertical gap={12}>
            {words.createAbout}
            <TextField
              label={words.name}
              autoFocus
              autoComplete="off"
              maxLength={PROGRAM_NAME_LENGTH_MAX}
              value={name}
              onChange={setName}
            />
            <DutyField value={duty} onChange={setDuty} />
            {duty === null ? <RolesField value={roles} onChange={setRoles} /> : null}
          </Flex>
        }
      />
      {token === null ? null : <NewToken token={token} close={() => setToken(null)} />}
    </>
  );
}

function DutyField({ value, onChange }: { value: Duty | null; onChange: (duty: Duty | null) => void }) {
  const { tokens: words } = useTexts().people;
  return (
    <fieldset className="choices">
      <legend>{words.duty}</legend>
      <Radio.Group value={value ?? ''} onChange={({ target }) => onChange(target.value || null)}>
        <Flex vertical gap={4}>
          {DUTIES.map((duty) => (
            <Radio key={duty} value={duty}>
              {words.dutyNames[duty]} <span className="soft">{words.dutyHints[duty]}</span>
            </Radio>
          ))}
          <Radio value="">
            {words.unlimited} <span className="soft">{words.unlimitedHint}</span>
          </Radio>
        </Flex>
      </Radio.Group>
    </fieldset>
  );
}

function NewToken({ token, close }: { token: string; close: () => void }) {
  const { tokens: words } = useTexts().people;
  return (
    <SecretDialog title={words.created} words={words} close={close}>
      <CopyableText name={words.token} text={token} />
      <CopyableText
        name={words.example}
        text={`curl -sS '${location.origin}/admin/api/v1/me' \\\n  -H 'Authorization: Bearer ${token}'`}
      />
    </SecretDialog>
  );
}

function Revoke({ token: { id, name, state } }: { token: ProgramToken }) {
  const { tokens: words } = useTexts().people;
  if (state === 'REVOKED') return null;
  return (
    <ActionButton
      role="admin"
      danger
      label={words.revoke}
      title={words.revokeTitle(name)}
      about={words.revokeAbout}
      reason="required"
      button={{ size: 'small' }}
      run={(reason) => revokeProgramToken({ path: { id }, body: { reason } })}
    />
  );
}
