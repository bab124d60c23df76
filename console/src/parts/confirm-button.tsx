/** The button under a preview. The page has said what will happen, so no dialog asks again (CON-63). It works once for each `key`. */

import { Button, Flex } from 'antd';
import type { ReactNode } from 'react';
import type { UserRole } from '../api/client.ts';
import { useMayDo } from './missing-roles.tsx';
import { Refusal } from './refusal.tsx';
import { type Action, useAction, useFocusAfterRemoval } from './use-action.tsx';

interface Props extends Action {
  readonly role: UserRole;
  readonly label: string;
  /** What the preview has not said yet. */
  readonly about?: ReactNode;
  readonly disabled?: boolean;
  /** The buttons beside it. */
  readonly children?: ReactNode;
}

export function ConfirmButton({ role, label, about, disabled = false, children, ...action }: Props) {
  const { change, confirm, reasonField } = useAction(action, useFocusAfterRemoval());
  if (!useMayDo(role, label)) return null;
  return (
    <Flex vertical gap={10} style={{ maxWidth: 720 }}>
      {about}
      {reasonField}
      <Refusal error={change.error} />
      <Flex gap={8} wrap>
        <Button type="primary" disabled={disabled} loading={change.isPending} onClick={confirm}>
          {label}
        </Button>
        {children}
      </Flex>
    </Flex>
  );
}
