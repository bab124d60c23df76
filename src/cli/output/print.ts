/** Prints for commands. Lines contain text from files, partners and servers, which must not control the terminal. */

const CONTROLS = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/** Writes control characters as `\u001b`. Line breaks too, so that a value cannot imitate a line of the command. */
export function escapeControls(line: string): string {
  return line.replace(CONTROLS, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

export function print(line: string): void {
  console.log(escapeControls(line));
}

/** The escapes are those of JSON, so a program reads the same values. */
export function printJson(value: unknown): void {
  console.log(JSON.stringify(value, null, 2).split('\n').map(escapeControls).join('\n'));
}

/** An error may have several lines, such as those of a stack trace. */
export function printError(text: string): void {
  console.error(text.split('\n').map(escapeControls).join('\n'));
}
