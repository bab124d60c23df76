/** Describes what a release offers to programs as lines of text, one for each route, field, flag, variable and metric. */

// biome-ignore lint/suspicious/noExplicitAny: any part of an OpenAPI document
type Part = Record<string, any>;

/** Ends the line of an object whose fields are not described, such as a task's data. */
const ANY_FIELD = '*';

/** The routes of an OpenAPI document with their parameters, and the fields of their bodies and successful answers. */
export function offersOfApi({ paths, components, servers }: Part): string[] {
  const base = servers?.[0]?.url.replace(/\/$/, '') ?? '';
  const fieldsOf = (schema: Part, path: string): string[] => {
    if (schema.$ref) return fieldsOf(components.schemas[schema.$ref.split('/').at(-1)], path);
    const choices: Part[] | undefined = schema.anyOf ?? schema.oneOf ?? schema.allOf;
    if (choices) return choices.flatMap((choice) => fieldsOf(choice, path));
    if (schema.items) return fieldsOf(schema.items, `${path}[]`);
    if (!schema.properties)
      return [schema.type ?? 'object'].flat().includes('object') ? [path + ANY_FIELD] : [];
    return Object.entries<Part>(schema.properties).flatMap(([name, field]) => [
      `${path}.${name}`,
      ...fieldsOf(field, `${path}.${name}`),
    ]);
  };
  const bodyOf = (body: Part | undefined, label: string) =>
    Object.entries<Part>(body?.content ?? {}).flatMap(([type, { schema }]) => [
      `${label} ${type}`,
      ...(type === 'application/json' && schema ? fieldsOf(schema, `${label} `) : []),
    ]);
  return Object.entries<Part>(paths).flatMap(([path, methods]) =>
    Object.entries<Part>(methods).flatMap(([method, { parameters = [], requestBody, responses }]) => {
      const route = routeOf(method, base + path);
      return [
        route,
        ...parameters.flatMap((one: Part) => (one.in === 'path' ? [] : `${route} ${one.in} ${one.name}`)),
        ...bodyOf(requestBody, `${route} body`),
        ...Object.entries<Part>(responses).flatMap(([status, response]) =>
          status.startsWith('2') ? bodyOf(response, `${route} answer`) : [],
        ),
      ];
    }),
  );
}

function routeOf(method: string, path: string): string {
  return `route ${method.toUpperCase()} ${path.replaceAll(/\{\w+\}/g, '{}')}`;
}

/** @param helpOf gives the English help of a command */
export async function offersOfCommands(
  helpOf: (names: string[]) => Promise<string>,
  names: string[] = [],
): Promise<string[]> {
  const help = await helpOf(names);
  const section = (title: string) => help.split(`\n${title}:\n`)[1]?.split('\n\n')[0] ?? '';
  const command = ['command rooftally', ...names].join(' ');
  const flags = [...section('Options').matchAll(/^ {2}(?:(-\w), )?(--[\w-]+)/gm)].flatMap(
    ([, ...both]) => both,
  );
  const offers = [command, ...flags.filter(Boolean).map((flag) => `${command} ${flag}`)];
  // The commands follow the options, under one heading or in groups. Unlike an example, each has a summary.
  const commandLine = /^ {2}([a-z][\w-]*)(?: [[<]\S+)* {2}/gm;
  for (const [, name] of (help.split('\nOptions:\n')[1] ?? '').matchAll(commandLine))
    if (name !== 'help') offers.push(...(await offersOfCommands(helpOf, [...names, name!])));
  return offers;
}

export function offersOfMetrics(page: string): string[] {
  return [...page.matchAll(/^# TYPE (rooftally_\w+) (\w+)/gm)].map(
    ([, name, type]) => `metric ${name} ${type}`,
  );
}

/** The earlier offers that are not among the present ones. */
export function missingOffers(earlier: readonly string[], present: readonly string[]): string[] {
  const offered = new Set(present);
  const open = present.filter((line) => line.endsWith(ANY_FIELD)).map((line) => line.slice(0, -1));
  return earlier.filter(
    (line) =>
      !line.endsWith(ANY_FIELD) &&
      !offered.has(line) &&
      !open.some((path) => line.startsWith(`${path}.`) || line.startsWith(`${path}[]`)),
  );
}
