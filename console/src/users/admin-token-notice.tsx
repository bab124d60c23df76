/** The admin token can be signed in only while there is no user, and it cannot create one (USR-23). */
import { Alert } from 'antd';
import { useTexts } from '../texts/language.ts';

export function AdminTokenNotice() {
  const { people: words } = useTexts();
  const title = (
    <>
      {words.byToken} <code>rooftally users add</code>
    </>
  );
  return <Alert type="info" showIcon title={title} style={{ maxWidth: 640 }} />;
}
