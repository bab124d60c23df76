/** The public operations of the operators' API, and their description (CON-70). */

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { isPublic, type Route } from '../../src/api/route.ts';
import { ROUTES } from '../../src/api/routes.ts';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { consoleOpenApiDocument, publicOpenApiDocument } from '../../src/control/openapi.ts';
import { DUTIES } from '../../src/domain/users/duty.ts';
import { DUTY_WORDS } from '../../src/domain/users/user-words.ts';

const USER_FILES = ['{README*,SECURITY}.md', 'docs/**/*.md', 'examples/**/*.{md,ts,mjs,py,sh}'];
/** The glossary names parts of routes, and the page on performance lists the console's own requests. */
const NO_INSTRUCTIONS = /^docs.(development|glossary|performance)/;

const METHOD = /(?:\b(?<method>GET|POST|PUT|DELETE)(?: |', )|\.(?<call>get|post|put)(?:<[^(]*>)?\(\s*)?/;
/** A path follows the API's prefix, a quote or a space. After `…` or a variable, only the end of the path is shown. */
const START = /["'`]?(?:\/admin\/api\/v1|\$API|\$\{ADMIN_API\}|(?<open>…|\$\{\w*[pP]ath\})|(?<=["'` ]))/;
const PATH = /(?<path>(?:\/(?:\$?\{[^}]*\}|[\w$-]+))+)/;
const MENTION = new RegExp(METHOD.source + START.source + PATH.source, 'g');

/** The routes that each request in a text can mean. A request without a method or a beginning can mean several. */
function listMentions(text: string): { shown: string; routes: Route[] }[] {
  return [...text.matchAll(MENTION)].flatMap(({ 0: shown, groups }) => {
    const { call, method = call?.toUpperCase(), open, path } = groups!;
    const parts = path!
      .replaceAll(/\$?\{[^}]*\}|\$\w+/g, '*')
      .split('/')
      .slice(1);
    const routes = ROUTES.filter(({ address }) => {
      const [declaredMethod, ...declared] = address.split(/ ?\//);
      const compared = open === undefined ? declared : declared.slice(-parts.length);
      const fits = (part: string, at: number) => part === parts[at] || (at > 0 && part.startsWith('{'));
      return (
        (method ?? declaredMethod) === declaredMethod &&
        compared.length === parts.length &&
        compared.every(fits)
      );
    });
    return routes.length === 0 ? [] : { shown, routes };
  });
}

const listInternal = (text: string) =>
  listMentions(text).flatMap(({ shown, routes }) => (routes.some(isPublic) ? [] : shown));

interface Document {
  readonly tags: readonly { readonly name: string }[];
  readonly paths: Record<
    string,
    Record<string, { operationId: string; tags: string[]; 'x-duties': string[] }>
  >;
  readonly components: { readonly schemas: object };
}
const operationsOf = ({ paths }: Document) =>
  Object.values(paths).flatMap((methods) => Object.values(methods));

describe('the public operations', () => {
  const described = publicOpenApiDocument() as unknown as Document;

  it('CON-70 every route that the user docs or the examples show is public', () => {
    const files = globSync(USER_FILES, { cwd: PROJECT_FOLDER }).filter((file) => !NO_INSTRUCTIONS.test(file));
    const internal = files.flatMap((file) =>
      listInternal(readFileSync(join(PROJECT_FOLDER, file), 'utf8')).map((shown) => `${file}: ${shown}`),
    );
    expect(files).to.include(join('docs', 'operations', 'admin-api.md'));
    expect(internal).to.deep.equal([]);
  });

  it('CON-70 the check notices an internal route in a sentence, a command and a program', () => {
    for (const text of [
      'Ask `GET /first-steps`.',
      'or `/first-steps`',
      'then `…/register/erase`',
      'curl "$URL/admin/api/v1/own-stations/$ID/paid-beyond-end"',
      'curl "$API/own-stations/7/paid-beyond-end?x=1"',
      "await api.post<Found>('/search', body)",
    ])
      expect(listInternal(text), text).to.have.length(1);
  });

  it('CON-70 the public description refers to no internal route', () => {
    expect(listInternal(JSON.stringify(described))).to.deep.equal([]);
  });

  it('CON-70 the public description has the public operations, and the console’s has all', () => {
    const idsOf = (document: unknown) => operationsOf(document as Document).map((one) => one.operationId);
    expect(idsOf(described)).to.have.members(ROUTES.filter(isPublic).map(({ id }) => id));
    expect(idsOf(described)).not.to.include('showFirstSteps');
    expect(idsOf(consoleOpenApiDocument())).to.have.members(ROUTES.map(({ id }) => id));
  });

  it('CON-70 USR-24 each operation names its duties, and stands in the section of each', () => {
    const sections = described.tags.map(({ name }) => name);
    for (const { operationId, tags, 'x-duties': duties } of operationsOf(described)) {
      expect(duties, operationId).to.deep.equal(ROUTES.find(({ id }) => id === operationId)!.duties ?? []);
      expect(
        DUTIES.filter((duty) => tags.includes(DUTY_WORDS[duty].en)),
        operationId,
      ).to.deep.equal(duties);
      expect(tags, operationId).not.to.deep.equal([]);
      expect(sections, operationId).to.include.members(tags);
    }
  });

  it('CON-70 the public description has exactly the schemas that it refers to', () => {
    const referred = new Set(JSON.stringify(described).match(/(?<=#\/components\/schemas\/)\w+/g));
    expect(Object.keys(described.components.schemas)).to.have.members([...referred]);
  });
});
