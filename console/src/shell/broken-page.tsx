/** The router shows this page if another page throws an error or cannot be loaded. */
import { Button, Result } from 'antd';
import { useTexts } from '../texts/language.ts';

export function BrokenPage() {
  const { states } = useTexts();
  return (
    <Result
      status="error"
      title={<h1>{states.broken}</h1>}
      subTitle={states.brokenHint}
      extra={
        <Button type="primary" onClick={() => location.reload()}>
          {states.reload}
        </Button>
      }
    />
  );
}
