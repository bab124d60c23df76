/** Says whether an element of HTML is hidden or struck through, by its tag, its style or a rule for its class. */
import { type Attributes, isZero } from './markup.ts';

const STRUCK_TAG = /^(s|strike|del)$/;
const STRUCK = /text-decoration(-line)?:[^;]{0,40}line-through|text-line-through: ?(single|double)/i;
const HIDDEN =
  /display:\s*none|visibility:\s*(hidden|collapse)|(?<![\w-])(height|width):\s*0(\.0+)?(?![0-9.])/i;
const STYLE_SHEET_LENGTH_MAX = 2 ** 20;

export class HtmlLooks {
  readonly #struckClasses = new Set<string>();
  readonly #hiddenClasses = new Set<string>();
  #styleSheet = '';

  addToStyleSheet(text: string): void {
    if (this.#styleSheet.length < STYLE_SHEET_LENGTH_MAX) this.#styleSheet += text;
  }

  endStyleSheet(): void {
    for (const rule of this.#styleSheet.split('}')) {
      const [selectors = '', style = ''] = rule.split('{');
      const [isStruck, isHidden] = [STRUCK.test(style), HIDDEN.test(style)];
      for (const [, name] of selectors.matchAll(/\.([\w-]+)(?: td)?\s*(?=,|$)/g)) {
        if (isStruck) this.#struckClasses.add(name!);
        if (isHidden) this.#hiddenClasses.add(name!);
      }
    }
    this.#styleSheet = '';
  }

  isStruck(tag: string, attributes: Attributes): boolean {
    return STRUCK_TAG.test(tag) || looks(attributes, STRUCK, this.#struckClasses);
  }

  isHidden(attributes: Attributes): boolean {
    const { hidden, height, width } = attributes;
    return (
      hidden !== undefined ||
      isZero(height) ||
      isZero(width) ||
      looks(attributes, HIDDEN, this.#hiddenClasses)
    );
  }
}

function looks(
  { style = '', class: names = '' }: Attributes,
  pattern: RegExp,
  classes: ReadonlySet<string>,
): boolean {
  return pattern.test(style) || (classes.size > 0 && names.split(' ').some((name) => classes.has(name)));
}
