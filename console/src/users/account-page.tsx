/** The signed-in user's own page: name, roles, and a form to change the password. */

import { Card, Descriptions, Flex } from 'antd';
import { useState } from 'react';
import { PASSWORD_LENGTH_MIN } from '../../../src/domain/text-lengths.ts';
import { changeOwnPassword } from '../api/client.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Page } from '../parts/page.tsx';
import { PasswordField } from '../parts/password-field.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { AdminTokenNotice } from './admin-token-notice.tsx';
import { useActiveUsers } from './use-clerks.ts';

export function AccountPage() {
  const { people: words } = useTexts();
  const me = useMe();
  const methods = useActiveUsers().find(({ id }) => id === me?.userId)?.signInMethods ?? [];
  if (me === undefined) return <Page title={words.account}>{null}</Page>;
  const usesAdminToken = me.userId === null;
  const roles = me.roles.map((role) => `${words.roleNames[role]} (${words.roleHints[role]})`);
  return (
    <Page title={words.account} actions={methods.includes('PASSWORD') ? <ChangePassword /> : undefined}>
      {usesAdminToken ? <AdminTokenNotice /> : null}
      <Card>
        <Descriptions
          column={1}
          items={[
            { key: 'name', label: words.name, children: me.name },
            { key: 'roles', label: words.roles, children: roles.join(', ') },
            {
              key: 'methods',
              label: words.methods,
              children: methods.map((method) => words.methodNames[method]).join(', ') || '–',
            },
          ]}
        />
      </Card>
    </Page>
  );
}

/** A button that opens a dialog with the fields in `about`. Every user has the role `viewer`, so all may use it. */
function ChangePassword() {
  const { actions, people: words } = useTexts();
  const [currentPassword, setCurrent] = useState('');
  const [password, setPassword] = useState('');
  return (
    <ActionButton
      role="viewer"
      label={words.changePassword}
      successText={actions.done(words.changePassword)}
      reason="none"
      ready={currentPassword !== '' && password.length >= PASSWORD_LENGTH_MIN}
      onOpen={() => {
        setCurrent('');
        setPassword('');
      }}
      run={() => changeOwnPassword({ body: { currentPassword, password } })}
      about={
        <Flex vertical gap={12}>
          {words.changePasswordAbout}
          <PasswordField
            current
            label={words.currentPassword}
            value={currentPassword}
            onChange={setCurrent}
          />
          <PasswordField label={words.newPassword} value={password} onChange={setPassword} />
        </Flex>
      }
    />
  );
}
