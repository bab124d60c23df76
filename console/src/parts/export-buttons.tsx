import { DownloadOutlined } from '@ant-design/icons';
import { Button, Dropdown } from 'antd';
import { withQuery } from '../links.ts';
import { useLanguage } from '../texts/language.ts';

export interface ExportedList {
  /** Path of the list below /admin/api/v1. */
  readonly list: string;
  readonly filters: Readonly<Record<string, string | undefined>>;
}

interface ExportProps extends ExportedList {
  readonly label?: string;
  /** Further lists that the same button offers. */
  readonly also?: readonly (ExportedList & { readonly name: string })[];
  /** Fetches the file in place of the browser. */
  readonly onDownload?: (address: string) => void;
  /** Is shown while `onDownload` works. */
  readonly busyLabel?: string | undefined;
}

/** One button that downloads the whole filtered list in either format, in the language of the page. */
export function ExportButtons({ label, also = [], onDownload, busyLabel, ...first }: ExportProps) {
  const { language: lang, texts } = useLanguage();
  const itemsOf = ({ list, filters }: ExportedList, prefix = '') =>
    Object.entries({ xlsx: 'Excel', csv: 'CSV' }).map(([format, name]) => {
      const address = withQuery(`/admin/api/v1/${list}`, { ...filters, format, lang });
      const onClick = (event: React.MouseEvent) => {
        if (onDownload === undefined) return;
        event.preventDefault();
        onDownload(address);
      };
      return {
        key: `${prefix}${format}`,
        label: (
          <a href={address} onClick={onClick}>
            {prefix + name}
          </a>
        ),
      };
    });
  const items = [...itemsOf(first), ...also.flatMap((one) => itemsOf(one, `${one.name} · `))];
  // Enter on an item of the menu does not follow the link within it.
  const onClick = ({ domEvent }: { domEvent: React.SyntheticEvent }) =>
    domEvent.type === 'keydown' && domEvent.currentTarget.querySelector('a')!.click();
  return (
    <Dropdown trigger={['click']} autoFocus destroyOnHidden menu={{ items, onClick }}>
      <Button icon={<DownloadOutlined aria-hidden />} loading={busyLabel !== undefined}>
        {busyLabel ?? label ?? texts.filters.export}
      </Button>
    </Dropdown>
  );
}
