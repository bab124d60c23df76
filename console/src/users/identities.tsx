/** The identities of the company login. Admins admit, bind, reject and unbind them. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Alert, Flex, Segmented, Typography } from 'antd';
import { useState } from 'react';
import {
  IDENTITY_STATES,
  type IdentityState,
  labelOfIdentity,
} from '../../../src/domain/users/company-login.ts';
import { readUserName } from '../../../src/domain/users/user-name.ts';
import {
  admitIdentity,
  bindIdentity,
  type Identity,
  listIdentitiesInfiniteOptions,
  rejectIdentity,
  showCompanyLoginOptions,
  type UserRole,
  unbindIdentity,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { PAGED } from '../api/paged.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { SelectField } from '../parts/field.tsx';
import { LoadingFailed } from '../parts/loaded.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { RolesField } from './roles-field.tsx';
import { useActiveUsers } from './use-clerks.ts';
import { UserNameField } from './user-name-field.tsx';

export function useCompanyLogin() {
  return useQuery({ ...showCompanyLoginOptions(), staleTime: 60_000 });
}

/** Shows nothing without a company login. */
export function Identities() {
  const { identities: words, never } = useTexts().people;
  const formats = useFormats();
  const [state, setState] = useState<IdentityState>('WAITING');
  const { data, error, refetch } = useCompanyLogin();
  if (data === undefined)
    return error === null ? null : <LoadingFailed error={error} retry={() => refetch()} />;
  const { issuer, emergencyAdmin: admin } = data;
  if (issuer === null) return null;
  const lastUse = admin?.lastSignInTime ? formats.time(admin.lastSignInTime) : never;
  return (
    <>
      <Flex justify="space-between" align="flex-end" gap={16} wrap style={{ marginTop: 16 }}>
        <div>
          <Typography.Title level={2} style={{ fontSize: 18, fontWeight: 500, margin: 0 }}>
            {words.title}
          </Typography.Title>
          <Typography.Text type="secondary">{words.about}</Typography.Text>
        </div>
        <Segmented<IdentityState>
          aria-label={words.title}
          value={state}
          onChange={setState}
          options={IDENTITY_STATES.map((value) => ({ value, label: words.states[value] }))}
        />
      </Flex>
      {admin === null ? null : (
        <Alert
          showIcon
          type={admin.isReady ? 'info' : 'error'}
          title={admin.isReady ? words.passwordsOff(admin.name, lastUse) : words.notReady(admin.name)}
        />
      )}
      <IdentityTable state={state} issuer={issuer} />
    </>
  );
}

function IdentityTable({ state, issuer }: { state: IdentityState; issuer: string }) {
  const { people } = useTexts();
  const { identities: words } = people;
  const formats = useFormats();
  const isAdmin = useHasRole('admin');
  const query = useInfiniteQuery({ ...listIdentitiesInfiniteOptions({ query: { state } }), ...PAGED });
  return (
    <RecordTable<Identity>
      query={query}
      label={words.title}
      emptyText={words.empty[state]}
      rowKey="id"
      columns={[
        { title: words.number, dataIndex: 'id' },
        ...(state === 'BOUND' ? [{ title: people.name, dataIndex: 'userName' }] : []),
        { title: words.name, render: (_, { name }) => name ?? '–' },
        { title: words.email, render: (_, { email }) => email ?? '–' },
        {
          title: words.subject,
          render: (_, identity) => (
            <span style={{ overflowWrap: 'anywhere' }}>
              {identity.subject}{' '}
              {identity.issuer === issuer ? null : <StateTag tone="warn">{words.formerIssuer}</StateTag>}
            </span>
          ),
        },
        { title: words.firstTime, dataIndex: 'createTime', render: (time: string) => formats.time(time) },
        ...(isAdmin
          ? [
              {
                title: people.actions,
                render: (_: unknown, identity: Identity) => <Decisions identity={identity} />,
              },
            ]
          : []),
      ]}
    />
  );
}

const IN_ROW = { role: 'admin', button: { size: 'small' } } as const;

function Decisions({ identity }: { identity: Identity }) {
  const { identities: words } = useTexts().people;
  const path = { id: identity.id };
  if (identity.userName !== null)
    return (
      <ActionButton
        {...IN_ROW}
        danger
        label={words.unbind}
        title={words.unbindTitle(identity.userName)}
        about={words.unbindAbout}
        reason="required"
        run={(reason) => unbindIdentity({ path, body: { reason } })}
      />
    );
  return (
    <Flex gap={8} wrap>
      <Admit identity={identity} />
      <Bind identity={identity} />
      {identity.state === 'WAITING' ? (
        <ActionButton
          {...IN_ROW}
          label={words.reject}
          title={words.rejectTitle(labelOfIdentity(identity))}
          about={words.rejectAbout}
          reason="optional"
          run={(reason) => rejectIdentity({ path, body: optionalReason(reason) })}
        />
      ) : null}
    </Flex>
  );
}

function Admit({ identity }: { identity: Identity }) {
  const { identities: words } = useTexts().people;
  const [userName, setUserName] = useState('');
  const [roles, setRoles] = useState<UserRole[]>([]);
  return (
    <ActionButton
      {...IN_ROW}
      label={words.admit}
      title={words.admitTitle(labelOfIdentity(identity))}
      reason="none"
      ready={userName.trim() !== ''}
      onOpen={() => {
        setUserName(readUserName(identity.name ?? '') ?? '');
        setRoles([]);
      }}
      run={() => admitIdentity({ path: { id: identity.id }, body: { userName, roles } })}
      about={
        <Flex vertical gap={12}>
          <Alert type="warning" showIcon title={words.checkNumber(identity.id)} />
          {words.admitAbout}
          <UserNameField value={userName} onChange={setUserName} />
          <RolesField value={roles} onChange={setRoles} />
        </Flex>
      }
    />
  );
}

/** No user is preselected, because an equal name proves nothing. */
function Bind({ identity }: { identity: Identity }) {
  const { people } = useTexts();
  const { identities: words } = people;
  const [userName, setUserName] = useState<string | null>(null);
  const unbound = useActiveUsers().filter(({ signInMethods }) => !signInMethods.includes('COMPANY_LOGIN'));
  return (
    <ActionButton
      {...IN_ROW}
      label={words.bind}
      title={words.bindTitle(labelOfIdentity(identity))}
      reason="required"
      ready={userName !== null}
      onOpen={() => setUserName(null)}
      run={(reason) => bindIdentity({ path: { id: identity.id }, body: { userName: userName!, reason } })}
      about={
        <Flex vertical gap={12}>
          <Alert type="warning" showIcon title={words.checkNumber(identity.id)} />
          {words.bindAbout}
          <SelectField
            label={people.name}
            showSearch
            value={userName}
            onChange={setUserName}
            notFoundContent={words.noUser}
            options={unbound.map(({ name }) => ({ value: name, label: name }))}
          />
        </Flex>
      }
    />
  );
}
