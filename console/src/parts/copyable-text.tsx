/** A secret or a command, with a button that copies it. */
import { CopyOutlined } from '@ant-design/icons';
import { App, Button, Flex } from 'antd';
import { copyText } from '../copy-text.ts';
import { useTexts } from '../texts/language.ts';

interface CopyableTextProps {
  readonly name: string;
  readonly about?: string;
  readonly text: string;
}

export function CopyableText({ name, about, text }: CopyableTextProps) {
  const { partners: words } = useTexts();
  const { message } = App.useApp();
  const copy = async () => {
    await copyText(text);
    message.success(words.copied);
  };
  return (
    <section aria-label={name}>
      <Flex justify="space-between" align="center">
        <strong>{name}</strong>
        <Button size="small" icon={<CopyOutlined />} onClick={copy} aria-label={`${words.copy}: ${name}`}>
          {words.copy}
        </Button>
      </Flex>
      {about === undefined ? null : <div className="soft">{about}</div>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard */}
      <pre className="secret" tabIndex={0} style={{ whiteSpace: 'pre-wrap' }}>
        {text}
      </pre>
    </section>
  );
}
