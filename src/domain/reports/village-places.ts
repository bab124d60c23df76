/** Tells villages of the same name apart, so that no village gets another one's list (RPT-8). */

export interface Place {
  readonly county: string | null;
  readonly township: string | null;
}

const LEVELS = ['county', 'township'] as const;

/**
 * @param named the stations whose village has the requested name
 * @param asked a level that is null may have any value
 * @returns `choices` is empty unless the request fits several villages; `leftOut` counts the stations that may belong
 * to the village, but lack a requested level
 */
export function chooseVillage<Station extends Place>(
  named: readonly Station[],
  asked: Place,
): { stations: Station[]; choices: Place[]; leftOut: number } {
  const fits = (station: Place, level: keyof Place) =>
    asked[level] === null || station[level] === asked[level];
  const stations = named.filter((one) => LEVELS.every((level) => fits(one, level)));
  const possible = named.filter((one) => LEVELS.every((level) => fits(one, level) || one[level] === null));
  const isAmbiguous = LEVELS.some((level) => new Set(stations.flatMap((one) => one[level] ?? [])).size > 1);
  if (!isAmbiguous) return { stations, choices: [], leftOut: possible.length - stations.length };
  const places = Map.groupBy(stations, ({ county, township }) => JSON.stringify([county, township]));
  const choices = [...places.values()]
    .map(([first]) => ({ county: first!.county, township: first!.township }))
    // A place that names nothing further would be ambiguous again.
    .filter((place) => LEVELS.some((level) => asked[level] === null && place[level] !== null));
  return { stations: [], choices, leftOut: 0 };
}
