/**
 * After a conflict the page loads its new data, which may remove the row or step that owns an open dialog. A notice then
 * keeps the refusal and the typed reason on the screen (INB-9).
 */
import { App, Flex } from 'antd';
import { useEffect, useRef } from 'react';
import { useTexts } from '../texts/language.ts';

interface RefusedChange {
  readonly label: string;
  readonly error: Error;
  readonly reason: string;
}

/** @param refused null unless the dialog is open and shows a refusal */
export function useNoticeIfRemoved(refused: RefusedChange | null): void {
  const { actions: words } = useTexts();
  const { notification } = App.useApp();
  const notify = useRef<(() => void) | null>(null);
  useEffect(() => {
    const page = location.pathname;
    notify.current =
      refused &&
      (() => {
        // The user has left the page, and the dialog with it.
        if (location.pathname !== page) return;
        notification.warning({
          title: words.notDone(refused.label),
          description: (
            <Flex vertical gap={8}>
              <span>{refused.error.message}</span>
              <span>{words.noLongerOffered}</span>
              {refused.reason === '' ? null : <span>{words.yourReason(refused.reason)}</span>}
            </Flex>
          ),
          duration: false,
          // At the top, the notice would cover the page's buttons.
          placement: 'bottomLeft',
        });
      });
  });
  useEffect(() => () => notify.current?.(), []);
}
