/** A notice that a user can close. The browser remembers this for the user until the notice's cause changes (INB-3). */
import { Alert, type AlertProps } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';

/** A path has no spaces at which a narrow screen could break it. */
const STYLE = { overflowWrap: 'anywhere', alignItems: 'baseline', paddingBlock: 5 } as const;

interface NoticeProps extends Pick<AlertProps, 'type' | 'title'> {
  readonly name: string;
  readonly cause: string;
  /** Paths, variables and buttons. They are shown when the title is clicked. */
  readonly children?: ReactNode;
}

export function ClosableNotice({ name, cause, title, children, ...alert }: NoticeProps) {
  const { states } = useTexts();
  const me = useMe();
  const key = `rooftally.closed.${name}.${me?.name}`;
  if (me === undefined || localStorage.getItem(key) === cause) return null;
  const closable = {
    closeIcon: true,
    'aria-label': states.close,
    onClose: () => localStorage.setItem(key, cause),
  };
  const content = children ? (
    <details>
      <summary>{title}</summary>
      {children}
    </details>
  ) : (
    title
  );
  return (
    <Alert title={content} key={cause} role="status" showIcon style={STYLE} closable={closable} {...alert} />
  );
}
