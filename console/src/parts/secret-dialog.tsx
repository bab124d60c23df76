/** Shows a secret that cannot be read again. Only its button closes it, so that a stray click or key loses nothing. */
import { Alert, Button, Flex, Modal } from 'antd';
import type { ReactNode } from 'react';

interface SecretDialogProps {
  readonly title: string;
  readonly words: { readonly shownOnce: string; readonly close: string };
  readonly close: () => void;
  readonly children: ReactNode;
}

export function SecretDialog({ title, words, close, children }: SecretDialogProps) {
  return (
    <Modal
      open
      width={720}
      title={title}
      closable={false}
      keyboard={false}
      mask={{ closable: false }}
      footer={
        <Button type="primary" onClick={close}>
          {words.close}
        </Button>
      }
    >
      <Flex vertical gap={16}>
        <Alert type="warning" showIcon title={words.shownOnce} />
        {children}
      </Flex>
    </Modal>
  );
}
