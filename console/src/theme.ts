/**
 * Colours and shapes of the console, for light and dark. Text has a contrast of at least 4.5 to 1 on its background.
 * Ant Design's default colours have less for placeholders, the selected menu entry, the primary button and tags.
 */
import { type ThemeConfig, theme } from 'antd';

export type Mode = 'light' | 'dark';

interface Palette {
  readonly accent: string;
  readonly accentText: string;
  readonly text: string;
  readonly textSoft: string;
  readonly background: string;
  readonly card: string;
  readonly line: string;
  readonly selected: string;
  readonly good: string;
  readonly goodBackground: string;
  readonly warn: string;
  readonly warnBackground: string;
  readonly bad: string;
  readonly badBackground: string;
  /** Marks work that waits for a person. Only for areas, never for text. */
  readonly attention: string;
}

export const PALETTES: Readonly<Record<Mode, Palette>> = {
  light: {
    accent: '#14695a',
    accentText: '#ffffff',
    text: '#16302b',
    textSoft: '#536862',
    background: '#f4f6f5',
    card: '#ffffff',
    line: '#dde5e2',
    selected: '#dcebe6',
    good: '#14695a',
    goodBackground: '#e2f1ec',
    warn: '#9a4a00',
    warnBackground: '#fdf1dd',
    bad: '#b3261e',
    badBackground: '#fdeceb',
    attention: '#f0b23e',
  },
  dark: {
    accent: '#55c2ab',
    accentText: '#06231d',
    text: '#e6efec',
    textSoft: '#a5b8b2',
    background: '#0e1715',
    card: '#15211e',
    line: '#2b3b36',
    selected: '#19312b',
    good: '#62cbb5',
    goodBackground: '#17352e',
    warn: '#f3b562',
    warnBackground: '#33270f',
    bad: '#ff9d92',
    badBackground: '#3d1d1a',
    attention: '#d9a03a',
  },
};

/** Not `motion: false`: with it, the first field of a dialog does not get the focus. */
const NO_MOTION = { motionDurationFast: '1ms', motionDurationMid: '1ms', motionDurationSlow: '1ms' };

export function themeFor(mode: Mode): ThemeConfig {
  const colour = PALETTES[mode];
  return {
    algorithm: mode === 'dark' ? theme.darkAlgorithm : theme.defaultAlgorithm,
    cssVar: { key: `rooftally-${mode}` },
    token: {
      colorPrimary: colour.accent,
      colorInfo: colour.accent,
      colorLink: colour.accent,
      // The derived colour is unreadable in dark mode.
      colorLinkHover: colour.text,
      colorSuccess: colour.good,
      colorWarning: colour.warn,
      colorError: colour.bad,
      colorSuccessBg: colour.goodBackground,
      colorSuccessBorder: colour.goodBackground,
      colorInfoBg: colour.goodBackground,
      colorInfoBorder: colour.goodBackground,
      colorWarningBg: colour.warnBackground,
      colorWarningBorder: colour.warnBackground,
      colorErrorBg: colour.badBackground,
      colorErrorBorder: colour.badBackground,
      colorText: colour.text,
      colorTextSecondary: colour.textSoft,
      colorTextTertiary: colour.textSoft,
      colorTextDescription: colour.textSoft,
      colorTextPlaceholder: colour.textSoft,
      colorTextLightSolid: colour.accentText,
      colorBgLayout: colour.background,
      colorBgContainer: colour.card,
      colorBorderSecondary: colour.line,
      ...(matchMedia('(prefers-reduced-motion: reduce)').matches ? NO_MOTION : {}),
      borderRadius: 8,
      // base.css chooses the fonts by the language.
      fontFamily: 'var(--font)',
      fontSize: 14,
      fontWeightStrong: 500,
    },
    components: {
      Button: { primaryColor: colour.accentText, primaryShadow: 'none', defaultShadow: 'none' },
      // Its background is dark in both modes.
      Tooltip: { colorTextLightSolid: '#ffffff' },
      Table: {
        headerColor: colour.textSoft,
        headerSplitColor: 'transparent',
        cellPaddingBlockSM: 6,
        // The tick marks a selected row. The default colour is too dark for the row's texts.
        rowSelectedBg: 'transparent',
        rowSelectedHoverBg: 'transparent',
      },
      Statistic: { contentFontSize: 26 },
    },
  };
}

/** The CSS variables that base.css uses. */
export function variablesFor(mode: Mode): Readonly<Record<string, string>> {
  const colour = PALETTES[mode];
  return {
    '--focus': colour.accent,
    '--line': colour.line,
    '--selected': colour.selected,
    '--good': colour.good,
    '--good-background': colour.goodBackground,
    '--warn': colour.warn,
    '--warn-background': colour.warnBackground,
    '--bad': colour.bad,
    '--bad-background': colour.badBackground,
    '--attention': colour.attention,
  };
}
