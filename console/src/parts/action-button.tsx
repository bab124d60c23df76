/**
 * The button for a change that a user can make. Only users with the role see it. It opens a dialog that says what will
 * happen and can ask for a reason. After the change, the page reloads its data.
 */
import { useQueryClient } from '@tanstack/react-query';
import { App, Button, type ButtonProps, Flex, Input, Modal } from 'antd';
import type { TextAreaRef } from 'antd/es/input/TextArea';
import { type ReactNode, type Ref, useEffect, useId, useRef, useState } from 'react';
import { isBlank } from '../../../src/domain/blank-text.ts';
import { REASON_LENGTH_MAX } from '../../../src/domain/text-lengths.ts';
import type { UserRole } from '../api/client.ts';
import { useTexts } from '../texts/language.ts';
import { useSingleMutation } from '../use-single-mutation.ts';
import { useMayDo } from './missing-roles.tsx';
import { Refusal } from './refusal.tsx';

export interface ActionButtonProps {
  readonly role: UserRole;
  /** The text of the button, and of the button that confirms the dialog. */
  readonly label: string;
  /** The text of the button that confirms the dialog, if it is not `label`. */
  readonly confirmLabel?: string;
  /** The width of a dialog that shows a table, in pixels. */
  readonly width?: number;
  /** The title of the dialog. */
  readonly title: string;
  /** Says what will happen, in a sentence or two. May also contain fields that the change needs. */
  readonly about: ReactNode;
  /** Whether the dialog asks for a reason, which is recorded in the audit. */
  readonly reason: 'required' | 'optional' | 'none';
  /** A further field below the reason. */
  readonly afterReason?: ReactNode;
  /** True if the change cannot be undone. */
  readonly danger?: boolean;
  /** False while a field of the dialog is not filled in; the change cannot be confirmed yet. */
  readonly ready?: boolean;
  readonly button?: Pick<ButtonProps, 'disabled' | 'icon' | 'size' | 'type'>;
  /**
   * Makes the change. If the server refuses it, the promise rejects and the dialog shows why. `reason` can be empty.
   */
  readonly run: (reason: string) => Promise<unknown>;
  /** A message after the change, for pages that do not show its effect. */
  readonly successText?: string;
  /** Called when the dialog opens, to reset the fields in `about`. */
  readonly onOpen?: () => void;
}

export function ActionButton(props: ActionButtonProps) {
  const { role, label, danger = false, button, onOpen } = props;
  const [open, setOpen] = useState(false);
  const noteChange = useFocusAfterRemoval();
  if (!useMayDo(role, label)) return null;
  const show = () => {
    onOpen?.();
    setOpen(true);
  };
  return (
    <>
      <Button {...button} danger={danger} onClick={show}>
        {label}
      </Button>
      <ActionDialog {...props} open={open} close={() => setOpen(false)} onChanged={noteChange} />
    </>
  );
}

interface DialogProps extends ActionButtonProps {
  readonly open: boolean;
  readonly close: () => void;
  readonly onChanged: () => void;
}

function ActionDialog({ open, close, onChanged, ...action }: DialogProps) {
  const { label, title, about, danger = false, ready = true, run } = action;
  const { actions } = useTexts();
  const [reason, setReason] = useState('');
  const [isReasonMissing, setReasonMissing] = useState(false);
  const field = useRef<TextAreaRef>(null);
  const queries = useQueryClient();
  const { message } = App.useApp();
  const change = useSingleMutation(
    {
      mutationFn: () => run(isBlank(reason) ? '' : reason.trim()),
      onSuccess: () => {
        onChanged();
        close();
        if (action.successText !== undefined) message.success(action.successText);
        return queries.invalidateQueries();
      },
    },
    open,
  );
  const confirm = () => {
    const missing = action.reason === 'required' && isBlank(reason);
    setReasonMissing(missing);
    if (missing) field.current?.focus();
    else change.mutate();
  };
  const clear = () => {
    setReason('');
    setReasonMissing(false);
    change.reset();
  };
  // If the change cannot be undone, the Enter key alone must not confirm it, so the focus is on Cancel.
  const initialFocus = action.reason === 'none' ? (danger ? 'cancel' : 'ok') : 'reason';
  return (
    <Modal
      open={open}
      title={title}
      okText={action.confirmLabel ?? label}
      {...(action.width === undefined ? {} : { width: action.width })}
      cancelText={actions.cancel}
      okButtonProps={{ danger, disabled: !ready, autoFocus: initialFocus === 'ok' }}
      cancelButtonProps={{ disabled: change.isPending, autoFocus: initialFocus === 'cancel' }}
      confirmLoading={change.isPending}
      closable={!change.isPending}
      keyboard={!change.isPending}
      mask={{ closable: false }}
      destroyOnHidden
      onOk={confirm}
      onCancel={close}
      afterClose={clear}
    >
      <Flex vertical gap={12}>
        <div>{about}</div>
        {action.reason === 'none' ? null : (
          <ReasonField
            ref={field}
            required={action.reason === 'required'}
            isReasonMissing={isReasonMissing}
            value={reason}
            onChange={setReason}
          />
        )}
        {action.afterReason}
        <Refusal error={change.error} />
      </Flex>
    </Modal>
  );
}

interface ReasonProps {
  readonly ref: Ref<TextAreaRef>;
  readonly required: boolean;
  readonly isReasonMissing: boolean;
  readonly value: string;
  readonly onChange: (reason: string) => void;
}

function ReasonField({ ref, required, isReasonMissing, value, onChange }: ReasonProps) {
  const { actions } = useTexts();
  const id = useId();
  return (
    <div>
      <label htmlFor={id}>{required ? actions.reason : actions.reasonOptional}</label>
      <Input.TextArea
        id={id}
        ref={ref}
        autoFocus
        autoSize={{ minRows: 2, maxRows: 6 }}
        maxLength={REASON_LENGTH_MAX}
        required={required}
        aria-invalid={isReasonMissing}
        aria-describedby={`${id}-hint`}
        {...(isReasonMissing ? { status: 'error' } : {})}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
      <div id={`${id}-hint`} className="soft">
        {isReasonMissing ? <span role="alert">{actions.reasonMissing}</span> : actions.reasonHint}
      </div>
    </div>
  );
}

/**
 * After some changes, the button that had the focus no longer exists. The focus then moves to the page's content, not
 * to the top of the window.
 * @returns a function to call after a successful change
 */
function useFocusAfterRemoval(): () => void {
  const hasChanged = useRef(false);
  useEffect(
    // This effect has only a clean-up, which runs when the button is removed.
    () => () => {
      if (!hasChanged.current) return;
      setTimeout(() => {
        const { activeElement, body } = document;
        if (activeElement === null || activeElement === body)
          document.getElementById('content')?.focus({ preventScroll: true });
      });
    },
    [],
  );
  return () => {
    hasChanged.current = true;
  };
}
