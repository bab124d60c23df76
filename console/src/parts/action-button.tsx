import { Button, type ButtonProps, Flex, Modal } from 'antd';
import { type ReactNode, useState } from 'react';
import type { UserRole } from '../api/client.ts';
import { usePausedRefresh } from '../api/use-paused-refresh.ts';
import { useTexts } from '../texts/language.ts';
import { useMayDo } from './missing-roles.tsx';
import { UnchosenTexts } from './picker.tsx';
import { Refusal } from './refusal.tsx';
import { type Action, useAction, useFocusAfterRemoval } from './use-action.tsx';
import { useNoticeIfRemoved } from './use-notice-if-removed.tsx';

export interface ActionButtonProps extends Action {
  readonly role: UserRole;
  readonly orRole?: UserRole;
  /** The text of the button, and of the button that confirms the dialog. */
  readonly label: string;
  /** The text of the button that confirms the dialog, if it is not `label`. */
  readonly confirmLabel?: string;
  /** The width of a dialog that shows a table, in pixels. */
  readonly width?: number;
  /** The title of the dialog, if it is not `label`. */
  readonly title?: string;
  /** Says what will happen, in a sentence or two. May also contain fields that the change needs. */
  readonly about: ReactNode;
  /** A further field below the reason. */
  readonly afterReason?: ReactNode;
  /** True if the change cannot be undone. */
  readonly danger?: boolean;
  /** False while a field of the dialog is not filled in; the change cannot be confirmed yet. */
  readonly ready?: boolean;
  /** Only the dialog is shown, and it is open from the start. */
  readonly opensAtOnce?: boolean;
  readonly button?: Pick<ButtonProps, 'disabled' | 'icon' | 'size' | 'type'>;
  /** Called when the dialog opens, to reset the fields in `about`. */
  readonly onOpen?: () => void;
}

export function ActionButton(props: ActionButtonProps) {
  const { role, label, danger = false, button, onOpen } = props;
  const [open, setOpen] = useState(props.opensAtOnce ?? false);
  // A list has such a button in each row, and even a closed dialog takes time to draw.
  const [wasOpened, setWasOpened] = useState(open);
  const noteChange = useFocusAfterRemoval();
  if (!useMayDo(role, label, props.orRole)) return null;
  const show = () => {
    onOpen?.();
    setOpen(true);
    setWasOpened(true);
  };
  return (
    <>
      <Button {...button} danger={danger} onClick={show} style={props.opensAtOnce ? { display: 'none' } : {}}>
        {label}
      </Button>
      {wasOpened ? (
        <ActionDialog {...props} open={open} close={() => setOpen(false)} onChanged={noteChange} />
      ) : null}
    </>
  );
}

interface DialogProps extends ActionButtonProps {
  readonly open: boolean;
  readonly close: () => void;
  readonly onChanged: () => void;
}

function ActionDialog({ open, close, onChanged, ...action }: DialogProps) {
  const { label, title = label, about, danger = false, ready = true } = action;
  const { actions } = useTexts();
  const { change, confirm, clear, reason, reasonField } = useAction(
    action,
    () => {
      onChanged();
      close();
    },
    open,
  );
  const [unchosen, countUnchosen] = useState(0);
  usePausedRefresh(open);
  useNoticeIfRemoved(open && change.error !== null ? { label, error: change.error, reason } : null);
  // If the change cannot be undone, the Enter key alone must not confirm it, so the focus is on Cancel.
  const initialFocus = action.reason === 'none' ? (danger ? 'cancel' : 'ok') : 'reason';
  return (
    <Modal
      open={open}
      title={title}
      okText={action.confirmLabel ?? label}
      {...(action.width === undefined ? {} : { width: action.width })}
      cancelText={actions.cancel}
      okButtonProps={{ danger, disabled: !ready || unchosen > 0, autoFocus: initialFocus === 'ok' }}
      cancelButtonProps={{ disabled: change.isPending, autoFocus: initialFocus === 'cancel' }}
      confirmLoading={change.isPending}
      closable={!change.isPending}
      keyboard={!change.isPending}
      mask={{ closable: false }}
      destroyOnHidden
      onOk={confirm}
      onCancel={close}
      afterClose={clear}
      // The body may be scrolled, so a refusal is shown beside the buttons.
      footer={(buttons) => (
        <>
          {change.error === null ? null : (
            <p className="dialog-refusal">
              <Refusal error={change.error} />
            </p>
          )}
          {buttons}
        </>
      )}
    >
      <Flex vertical gap={12}>
        <UnchosenTexts value={countUnchosen}>
          <div>{about}</div>
        </UnchosenTexts>
        {reasonField}
        {action.afterReason}
      </Flex>
    </Modal>
  );
}
