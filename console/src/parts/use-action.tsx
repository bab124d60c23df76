/** Runs a user's change once, with its reason, and then reloads the page's data, also after a refusal. */
import { type Query, useQueryClient } from '@tanstack/react-query';
import { App, Input } from 'antd';
import type { TextAreaRef } from 'antd/es/input/TextArea';
import { type Ref, useEffect, useId, useRef, useState } from 'react';
import { isBlank } from '../../../src/domain/blank-text.ts';
import { REASON_LENGTH_MAX } from '../../../src/domain/text-lengths.ts';
import { RefusedError } from '../api/refused-error.ts';
import { useTexts } from '../texts/language.ts';
import { useSingleMutation } from '../use-single-mutation.ts';

export interface Action {
  /** Whether the user is asked for a reason, which is recorded in the audit. */
  readonly reason: 'required' | 'optional' | 'none';
  /** Makes the change. If the server refuses it, the promise rejects and the user sees why. `reason` can be empty. */
  readonly run: (reason: string) => Promise<unknown>;
  /** A message after the change, for pages that do not show its effect. */
  readonly successText?: string;
  /** The slow queries that the change does not affect. They are not reloaded. */
  readonly keeps?: (query: Query) => boolean;
}

/** @param isOpen for a dialog: whether it is shown */
export function useAction(action: Action, onChanged: () => void, isOpen?: boolean) {
  const [reason, setReason] = useState('');
  const [isReasonMissing, setReasonMissing] = useState(false);
  const field = useRef<TextAreaRef>(null);
  const queries = useQueryClient();
  const { message } = App.useApp();
  const change = useSingleMutation(
    {
      mutationFn: () => action.run(isBlank(reason) ? '' : reason.trim()),
      onSuccess: () => {
        onChanged();
        if (action.successText !== undefined) message.success(action.successText);
        return queries.invalidateQueries({ predicate: (query) => !action.keeps?.(query) });
      },
    },
    isOpen,
  );
  useReloadAfterFailure(change.error);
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
  const reasonField =
    action.reason === 'none' ? null : (
      <ReasonField
        ref={field}
        takesFocus={isOpen === true}
        required={action.reason === 'required'}
        isReasonMissing={isReasonMissing}
        value={reason}
        onChange={setReason}
      />
    );
  return { change, confirm, clear, reason, reasonField };
}

/**
 * After a refusal, the next attempt needs the page's new data (INB-9). After a busy server or an outage, the same attempt
 * may succeed, so a reload, which could remove the dialog, waits until the dialog is closed.
 */
function useReloadAfterFailure(error: Error | null): void {
  const queries = useQueryClient();
  useEffect(() => {
    if (error === null) return;
    const isRefusal = error instanceof RefusedError && error.status < 500;
    void queries.invalidateQueries({ refetchType: isRefusal ? 'active' : 'none' });
  }, [error, queries]);
}

interface ReasonProps {
  readonly ref: Ref<TextAreaRef>;
  readonly takesFocus: boolean;
  readonly required: boolean;
  readonly isReasonMissing: boolean;
  readonly value: string;
  readonly onChange: (reason: string) => void;
}

function ReasonField({ ref, takesFocus, required, isReasonMissing, value, onChange }: ReasonProps) {
  const { actions } = useTexts();
  const id = useId();
  return (
    <div>
      <label htmlFor={id}>{required ? actions.reason : actions.reasonOptional}</label>
      {/* Screen readers announce the field's `required` instead. */}
      {required ? <span aria-hidden>{actions.required}</span> : null}
      <Input.TextArea
        id={id}
        ref={ref}
        autoFocus={takesFocus}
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
export function useFocusAfterRemoval(): () => void {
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
