/** Who can sign in, and with which roles. Admins change it here. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Flex } from 'antd';
import { useState } from 'react';
import { PASSWORD_LENGTH_MIN } from '../../../src/domain/text-lengths.ts';
import { userNameKey } from '../../../src/domain/users/user-name.ts';
import {
  changeUser,
  createUser,
  listUsersInfiniteOptions,
  resetPassword,
  type User,
  type UserRole,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { PAGED } from '../api/paged.ts';
import { SignOffRule } from '../bank/signer.tsx';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { Page } from '../parts/page.tsx';
import { PasswordField } from '../parts/password-field.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole, useMe } from '../use-has-role.ts';
import { AdminTokenNotice } from './admin-token-notice.tsx';
import { Identities, useCompanyLogin } from './identities.tsx';
import { ProgramTokens } from './program-tokens.tsx';
import { RolesField } from './roles-field.tsx';
import { UserNameField } from './user-name-field.tsx';

export function UsersPage() {
  const { people: words } = useTexts();
  const formats = useFormats();
  const isAdmin = useHasRole('admin');
  const login = useCompanyLogin().data;
  const query = useInfiniteQuery({ ...listUsersInfiniteOptions(), ...PAGED });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <ExportButtons list="users" filters={{}} />
          {login?.emergencyAdmin?.isReady ? null : <AddUser />}
        </>
      }
    >
      <RecordTable<User>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey="id"
        columns={[
          { title: words.name, dataIndex: 'name' },
          {
            title: words.roles,
            render: (_, { roles }) => roles.map((role) => words.roleNames[role]).join(', '),
          },
          {
            title: words.state,
            render: (_, { disabledTime, signInMethods }) =>
              disabledTime === null ? (
                signInMethods.length > 0 ? (
                  words.active
                ) : (
                  <StateTag tone="warn">{words.needsIdentity}</StateTag>
                )
              ) : (
                <StateTag tone="warn">{words.disabledSince(formats.time(disabledTime))}</StateTag>
              ),
          },
          ...(login?.issuer
            ? [
                {
                  title: words.methods,
                  render: (_: unknown, user: User) =>
                    user.signInMethods.map((method) => words.methodNames[method]).join(', ') || '–',
                },
              ]
            : []),
          {
            title: words.lastSignIn,
            dataIndex: 'lastSignInTime',
            render: (time: string | null) => (time === null ? words.never : formats.time(time)),
          },
          { title: words.created, dataIndex: 'createTime', render: (time: string) => formats.time(time) },
          ...(isAdmin
            ? [{ title: words.actions, render: (_: unknown, user: User) => <UserActions user={user} /> }]
            : []),
        ]}
      />
      <Identities />
      <SignOffRule />
      <ProgramTokens />
    </Page>
  );
}

export function AddUser({ usualRoles = [] }: { usualRoles?: UserRole[] }) {
  const { people: words } = useTexts();
  const me = useMe();
  const [name, setName] = useState('');
  const [password, setPassword] = useState('');
  const [roles, setRoles] = useState<UserRole[]>([]);
  const clear = () => {
    setName('');
    setPassword('');
    setRoles(usualRoles);
  };
  if (me?.userId === null) return <AdminTokenNotice />;
  return (
    <ActionButton
      role="admin"
      label={words.add}
      reason="none"
      button={{ type: 'primary' }}
      ready={name.trim() !== '' && password.length >= PASSWORD_LENGTH_MIN}
      onOpen={clear}
      run={() => createUser({ body: { name, password, roles } })}
      about={
        <Flex vertical gap={12}>
          {words.addAbout}
          <UserNameField value={name} onChange={setName} />
          <PasswordField label={words.password} value={password} onChange={setPassword} />
          <RolesField value={roles} onChange={setRoles} />
        </Flex>
      }
    />
  );
}

function UserActions({ user }: { user: User }) {
  const emergencyAdmin = useCompanyLogin().data?.emergencyAdmin;
  const mayUsePassword = !emergencyAdmin || userNameKey(emergencyAdmin.name) === userNameKey(user.name);
  return (
    <Flex gap={8} wrap>
      <ChangeRoles user={user} />
      {mayUsePassword ? <ResetPassword user={user} /> : null}
      <DisableOrEnable user={user} />
    </Flex>
  );
}

function ChangeRoles({ user }: { user: User }) {
  const { people: words } = useTexts();
  const [roles, setRoles] = useState(user.roles);
  return (
    <ActionButton
      role="admin"
      label={words.changeRoles}
      title={words.changeRolesTitle(user.name)}
      reason="required"
      button={{ size: 'small' }}
      onOpen={() => setRoles(user.roles)}
      run={(reason) => changeUser({ path: { id: user.id }, body: { roles, reason } })}
      about={
        <Flex vertical gap={12}>
          {words.changeRolesAbout}
          <RolesField value={roles} onChange={setRoles} />
        </Flex>
      }
    />
  );
}

function ResetPassword({ user }: { user: User }) {
  const { actions, people: words } = useTexts();
  const [password, setPassword] = useState('');
  return (
    <ActionButton
      role="admin"
      label={words.resetPassword}
      title={words.resetPasswordTitle(user.name)}
      successText={actions.done(words.resetPassword)}
      reason="required"
      button={{ size: 'small' }}
      ready={password.length >= PASSWORD_LENGTH_MIN}
      onOpen={() => setPassword('')}
      run={(reason) => resetPassword({ path: { id: user.id }, body: { password, reason } })}
      about={
        <Flex vertical gap={12}>
          {words.resetPasswordAbout}
          <PasswordField label={words.newPassword} value={password} onChange={setPassword} />
        </Flex>
      }
    />
  );
}

function DisableOrEnable({ user }: { user: User }) {
  const { people: words } = useTexts();
  const isActive = user.disabledTime === null;
  return (
    <ActionButton
      role="admin"
      label={isActive ? words.disable : words.enable}
      title={isActive ? words.disableTitle(user.name) : words.enableTitle(user.name)}
      about={isActive ? words.disableAbout : words.enableAbout}
      reason={isActive ? 'required' : 'optional'}
      danger={isActive}
      button={{ size: 'small' }}
      run={(reason) =>
        changeUser({ path: { id: user.id }, body: { disabled: isActive, ...optionalReason(reason) } })
      }
    />
  );
}
