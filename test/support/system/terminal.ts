/** Lets a command print as it does on a terminal, and returns what a person would see there. */

/** Environment variables for the command. A real terminal would need `script`, whose options differ between systems. */
export const AS_TERMINAL = { NODE_OPTIONS: '--import=data:text/javascript,process.stdout.isTTY=true' };

/** Applies the escape sequences of `LiveLines` for moving up (A) and down (B), and for erasing a line (2K). */
export function screenOf(output: string): string[] {
  const shown = [''];
  let at = 0;
  const tokens = output.replaceAll('\u001b', '␛').matchAll(/␛\[([?\d]*)([A-Za-z])|\n|[^␛\n]+/g);
  for (const [token, count, command] of tokens) {
    if (token === '\n') at += 1;
    else if (command === 'A') at -= Number(count);
    else if (command === 'B') at += Number(count);
    else if (command === 'K' && count === '2') shown[at] = '';
    else if (command === undefined) shown[at] = (shown[at] ?? '') + token;
  }
  return shown.join('\n').trimEnd().split('\n');
}
