/** The frame of a report on screen and on A4 paper. While it is shown, nothing else is printed (`sheet.css`). */
import { PrinterOutlined } from '@ant-design/icons';
import { Button } from 'antd';
import type { ReactNode } from 'react';
import { shanghaiTime } from '../../../src/domain/month.ts';
import { madeText } from '../../../src/domain/reports/report-rows.ts';
import { usePaper } from '../parts/use-paper.ts';
import { useTitleInPrint } from '../parts/use-title-in-print.ts';
import { useLanguage, useTexts } from '../texts/language.ts';
import '../parts/sheet.css';
import './reports.css';

interface SheetProps {
  readonly title: string;
  /** When the server read the figures, in ISO 8601. */
  readonly madeTime: string;
  readonly isLandscape?: boolean;
  readonly className?: string;
  readonly children: ReactNode;
}

export function ReportSheet({ title, madeTime, isLandscape = false, className = '', children }: SheetProps) {
  const { language } = useLanguage();
  useTitleInPrint(title);
  usePaper(isLandscape ? 'landscape' : 'portrait');
  return (
    <section
      className={`sheet report ${isLandscape ? 'landscape' : ''} ${className}`}
      aria-label={title}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
      tabIndex={0}
    >
      <header>
        <h2>{title}</h2>
        <span className="soft">{madeText(shanghaiTime(madeTime))[language]}</span>
      </header>
      {children}
    </section>
  );
}

export function PrintButton({ disabled = false }: { readonly disabled?: boolean }) {
  const { reportSheet: words } = useTexts();
  return (
    <Button icon={<PrinterOutlined aria-hidden />} disabled={disabled} onClick={() => window.print()}>
      {words.print}
    </Button>
  );
}
