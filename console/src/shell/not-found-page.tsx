/** The page for an address that has no route. */
import { Button, Result } from 'antd';
import { Link } from 'react-router';
import { useTexts } from '../texts/language.ts';

export function NotFoundPage() {
  const { states } = useTexts();
  return (
    <Result
      status="404"
      title={<h1>{states.notFound}</h1>}
      subTitle={states.notFoundHint}
      extra={
        <Link to="/today">
          <Button type="primary">{states.toToday}</Button>
        </Link>
      }
    />
  );
}
