/** Finds out which figure each gauge of the whole installation exports, by giving it placeholders instead of figures. */
import { CLUSTER_GAUGES } from '../../src/telemetry/metrics/cluster-gauges.ts';

export interface ExportedFigure {
  readonly gauge: string;
  /** The path in `FigureParts`, such as `['stages', 'oldestS']`. */
  readonly path: readonly string[];
}

const paths = new WeakMap<object, readonly string[]>();

/** Has every property, and also acts as a list whose only item is the placeholder itself. */
function placeholderAt(path: readonly string[]): object {
  const placeholder: object = new Proxy(
    {},
    {
      get(_target, name: string) {
        if (name === 'filter') return () => placeholder;
        if (name === 'map') return (convert: (item: object) => unknown) => [convert(placeholder)];
        if (name === 'flatMap') return (convert: (item: object) => unknown) => [convert(placeholder)].flat();
        return placeholderAt([...path, name]);
      },
    },
  );
  paths.set(placeholder, path);
  return placeholder;
}

/** One entry for each series. A value that the gauge computes, such as 1 for true, has none. */
export function listExportedFigures(): ExportedFigure[] {
  return CLUSTER_GAUGES.flatMap(({ name, samplesOf }) =>
    (samplesOf(placeholderAt([])) ?? []).flatMap(([value]) => {
      const path = paths.get(value as unknown as object);
      return path === undefined ? [] : { gauge: name, path };
    }),
  );
}
