/** On a household's page: the questions of uploads that stop its payments (IMP-65). */
import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link } from 'react-router';
import { showOpenQuestionsOptions } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { importPath } from '../../links.ts';
import { useTexts } from '../../texts/language.ts';

export function OpenQuestions({ platformStationId: id }: { readonly platformStationId: string }) {
  const { openQuestions: words } = useTexts();
  const formats = useFormats();
  const { questions = [] } = useQuery(showOpenQuestionsOptions({ path: { id } })).data ?? {};
  if (questions.length === 0) return null;
  return (
    <Alert
      type="warning"
      showIcon
      title={words.ofStation}
      description={questions.map(({ importId, fileName, uploadTime, finding, isAnswered }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: one upload can have several questions, and they have no id
        <div key={at} className="facts">
          {finding ?? words.aboutRow}{' '}
          <span className="soft">{words.upload(fileName, formats.time(uploadTime))}</span>{' '}
          <Link to={importPath(importId)}>{isAnswered ? words.confirm : words.answer}</Link>
        </div>
      ))}
    />
  );
}
