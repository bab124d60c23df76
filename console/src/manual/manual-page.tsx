/** A page of the clerks' manual, in the user's language. */
import { Card, Typography } from 'antd';
import { useEffect, useMemo } from 'react';
import { useLocation, useParams } from 'react-router';
import { LinkButton } from '../parts/link-button.tsx';
import { Page } from '../parts/page.tsx';
import { NotFoundPage } from '../shell/not-found-page.tsx';
import { useLanguage } from '../texts/language.ts';
import { renderPage } from './render-page.ts';

const CONTENTS = 'README';

export function ManualPage() {
  const { language, texts } = useLanguage();
  const name = useParams()['*'] || CONTENTS;
  const { hash } = useLocation();
  const page = useMemo(() => renderPage(name, language), [name, language]);
  // The browser has looked for the heading before the page was there.
  useEffect(() => {
    const headings = [...document.querySelectorAll('.manual [id]')];
    headings.find(({ id }) => `#${encodeURIComponent(id)}` === hash)?.scrollIntoView();
  }, [hash]);
  if (page === null) return <NotFoundPage />;
  return (
    <Page
      title={page.title}
      actions={name === CONTENTS ? undefined : <LinkButton to="/manual">{texts.shell.contents}</LinkButton>}
    >
      <Card>
        <Typography>
          {/* biome-ignore lint/security/noDangerouslySetInnerHtml: our own documents, as they were at the build */}
          <div className="manual" dangerouslySetInnerHTML={{ __html: page.html }} />
        </Typography>
      </Card>
    </Page>
  );
}
