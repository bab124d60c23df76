import { DownloadOutlined } from '@ant-design/icons';
import { Button } from 'antd';
import { useLanguage } from '../texts/language.ts';

interface ExportProps {
  /** Path of the list below /admin/api/v1. */
  readonly list: string;
  readonly filters: Readonly<Record<string, string | undefined>>;
  /** False if another button is the main one of the page. */
  readonly isMain?: boolean;
}

/** Buttons that download the whole filtered list as a file, in the language of the page. */
export function ExportButtons({ list, filters, isMain = true }: ExportProps) {
  const { language, texts } = useLanguage();
  const address = (format: 'xlsx' | 'csv') => {
    const activeFilters = Object.entries(filters).filter(
      (entry): entry is [string, string] => entry[1] !== undefined,
    );
    const query = new URLSearchParams([...activeFilters, ['format', format], ['lang', language]]);
    return `/admin/api/v1/${list}?${query}`;
  };
  return (
    <>
      <Button type={isMain ? 'primary' : 'default'} icon={<DownloadOutlined />} href={address('xlsx')}>
        {texts.filters.excel}
      </Button>
      <Button href={address('csv')}>{texts.filters.csv}</Button>
    </>
  );
}
