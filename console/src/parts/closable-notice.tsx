/** A notice that a user can close. The browser remembers this for the user until the notice's cause changes (INB-3). */
import { Alert, type AlertProps } from 'antd';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';

/** A path has no spaces at which a narrow screen could break it. */
const STYLE = { overflowWrap: 'anywhere' } as const;

export function ClosableNotice({ name, cause, ...alert }: AlertProps & { name: string; cause: string }) {
  const { states } = useTexts();
  const me = useMe();
  const key = `rooftally.closed.${name}.${me?.name}`;
  if (me === undefined || localStorage.getItem(key) === cause) return null;
  const closable = {
    closeIcon: true,
    'aria-label': states.close,
    onClose: () => localStorage.setItem(key, cause),
  };
  return <Alert key={cause} role="status" showIcon style={STYLE} closable={closable} {...alert} />;
}
