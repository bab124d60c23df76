/** The panels of the dashboards: a number, lines over time, and bars. */
import { PanelBuilder as BarsBuilder } from '@grafana/grafana-foundation-sdk/bargauge';
import {
  BigValueGraphMode,
  GraphThresholdsStyleConfigBuilder,
  GraphThresholdsStyleMode,
  ReduceDataOptionsBuilder,
  SortOrder,
  StackingConfigBuilder,
  StackingMode,
  TooltipDisplayMode,
  VizLegendOptionsBuilder,
  VizOrientation,
  VizTooltipOptionsBuilder,
} from '@grafana/grafana-foundation-sdk/common';
import {
  DashboardBuilder,
  DashboardLinkBuilder,
  DashboardLinkType,
  DatasourceVariableBuilder,
  FieldColorBuilder,
  FieldColorModeId,
  MappingType,
  RowBuilder,
  type Threshold,
  ThresholdsConfigBuilder,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { DataqueryBuilder } from '@grafana/grafana-foundation-sdk/prometheus';
import { PanelBuilder as NumberBuilder } from '@grafana/grafana-foundation-sdk/stat';
import { PanelBuilder as LinesBuilder } from '@grafana/grafana-foundation-sdk/timeseries';
import type { Text } from '../../../src/domain/text.ts';
import type { Words } from '../../../src/domain/words.ts';

/** A PromQL expression, and the text of its legend. */
export type Query = readonly [expression: string, legend?: string];

export interface PanelOptions {
  readonly title: string;
  readonly description?: string;
  /** A unit of Grafana, such as `s`, `bytes` or `YUAN`. Default: a plain number. */
  readonly unit?: string;
  readonly queries: readonly Query[];
  /** Words for series whose legend is a code. */
  readonly words?: Words;
}

type Panel = NumberBuilder | LinesBuilder | BarsBuilder;

export interface Section {
  readonly title: string;
  readonly panels: readonly Panel[];
}

const DATASOURCE = { type: 'prometheus', uid: '$datasource' };
/** Grafana's currency units abbreviate, as in ¥1.23M. This unit shows all digits, and the title names the currency. */
export const YUAN = 'locale';
const TAG = 'rooftally';
const HEIGHT = 8;
const NUMBER_HEIGHT = 4;

/** Both languages in one text, because Grafana does not translate dashboards. */
const inBothLanguages = ({ en, zh }: Text) => `${en} · ${zh}`;

/** @param width a dashboard is 24 wide */
const withCommonOptions = <Builder extends Panel>(
  builder: Builder,
  options: PanelOptions,
  width: number,
  height: number,
) => {
  builder
    .title(options.unit === YUAN ? `${options.title} (¥)` : options.title)
    .datasource(DATASOURCE)
    .unit(options.unit ?? 'short')
    .span(width)
    .height(height);
  if (options.unit === YUAN) builder.decimals(2);
  if (options.description !== undefined) builder.description(options.description);
  for (const [code, words] of Object.entries(options.words ?? {}))
    builder.overrideByName(code, [{ id: 'displayName', value: inBothLanguages(words) }]);
  return builder;
};

/** Grafana identifies the queries of a panel by letters. */
const targetsOf = ({ queries }: PanelOptions) =>
  queries.map(([expression, legend = ''], index) =>
    new DataqueryBuilder()
      .refId(String.fromCharCode('A'.charCodeAt(0) + index))
      .expr(expression)
      .legendFormat(legend),
  );

/** Each colour applies from its value upwards. The first has the value null, which means no lower limit. */
const thresholdsOf = (...steps: readonly Threshold[]) => new ThresholdsConfigBuilder().steps([...steps]);
const oneColor = (color: string) => new FieldColorBuilder().mode(FieldColorModeId.Fixed).fixedColor(color);

export interface NumberOptions extends PanelOptions {
  /**
   * Whether a value is good. `zero`: 0 is green, and more is red. `yes`: 1 is shown as a green "Yes", and 0 as a red
   * "No". Without it, the value is neither. (Grafana's own default shows everything from 80 in red.)
   */
  readonly good?: 'zero' | 'yes';
}

export function numberPanel(options: NumberOptions): Panel {
  const builder = withCommonOptions(new NumberBuilder(), options, 6, NUMBER_HEIGHT)
    .reduceOptions(new ReduceDataOptionsBuilder().calcs(['lastNotNull']))
    .graphMode(BigValueGraphMode.None);
  if (options.good === undefined) builder.colorScheme(oneColor('text'));
  if (options.good === 'zero')
    // The smallest amount of money is one fen.
    builder.thresholds(thresholdsOf({ value: null, color: 'green' }, { value: 0.01, color: 'red' }));
  if (options.good === 'yes')
    builder
      .thresholds(thresholdsOf({ value: null, color: 'red' }, { value: 1, color: 'green' }))
      .mappings([{ type: MappingType.ValueToText, options: { 0: { text: 'No' }, 1: { text: 'Yes' } } }]);
  for (const query of targetsOf(options)) builder.withTarget(query.instant());
  return builder;
}

export interface LinesOptions extends PanelOptions {
  readonly stacked?: boolean;
  /** The value above which an alert fires after a while. A dashed line shows it. */
  readonly alertAbove?: number;
}

export function linesPanel(options: LinesOptions): Panel {
  const builder = withCommonOptions(new LinesBuilder(), options, 12, HEIGHT)
    .min(0)
    .fillOpacity(options.stacked ? 30 : 0)
    .legend(new VizLegendOptionsBuilder().showLegend(true))
    .tooltip(new VizTooltipOptionsBuilder().mode(TooltipDisplayMode.Multi).sort(SortOrder.Descending));
  if (options.stacked) builder.stacking(new StackingConfigBuilder().mode(StackingMode.Normal));
  if (options.alertAbove !== undefined)
    builder
      .thresholds(
        thresholdsOf({ value: null, color: 'transparent' }, { value: options.alertAbove, color: 'red' }),
      )
      .thresholdsStyle(new GraphThresholdsStyleConfigBuilder().mode(GraphThresholdsStyleMode.Dashed));
  for (const query of targetsOf(options)) builder.withTarget(query.range());
  return builder;
}

export function barsPanel(options: PanelOptions): Panel {
  const builder = withCommonOptions(new BarsBuilder(), options, 12, HEIGHT)
    .min(0)
    .orientation(VizOrientation.Horizontal)
    .colorScheme(oneColor('blue'))
    .reduceOptions(new ReduceDataOptionsBuilder().calcs(['lastNotNull']));
  // Grafana hides the name of a single bar, unless it has a display name. `words` sets one for each bar.
  if (options.words === undefined) {
    const [, legend = ''] = options.queries[0]!;
    builder.displayName(legend.replace(/\{\{(\w+)\}\}/g, (_, label) => `\${__field.labels.${label}}`));
  }
  for (const query of targetsOf(options)) builder.withTarget(query.instant());
  return builder;
}

export interface DashboardOptions {
  readonly uid: string;
  readonly title: string;
  readonly description: string;
  /** The start of the period that is shown at first, such as `now-3h`. */
  readonly from: string;
  readonly sections: readonly Section[];
}

export function dashboard({ uid, title, description, from, sections }: DashboardOptions) {
  const builder = new DashboardBuilder(title)
    .uid(uid)
    .description(description)
    .tags([TAG])
    .time({ from, to: 'now' })
    .timezone('browser')
    .refresh('30s')
    .link(new DashboardLinkBuilder('Rooftally').type(DashboardLinkType.Dashboards).tags([TAG]).keepTime(true))
    .withVariable(new DatasourceVariableBuilder('datasource').label('Prometheus').type('prometheus'));
  let lastId = 0;
  for (const section of sections) {
    builder.withRow(new RowBuilder(section.title).id(++lastId));
    for (const panel of section.panels) builder.withPanel(panel.id(++lastId));
  }
  return builder.build();
}
