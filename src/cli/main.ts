/** The `rooftally` command. */
import { errorText } from './output/error-line.ts';
import { printError } from './output/print.ts';
import { buildProgram, COMMAND_NAMES } from './program.ts';

// Node would print an uncaught error with all its fields, including statements and passwords.
process.on('uncaughtException', (error) => {
  printError(`rooftally: ${errorText(error)}`);
  process.exit(1);
});

try {
  // The name is not always the first argument: `rooftally help push`.
  const args = process.argv.slice(2);
  const called = args.find((argument) => COMMAND_NAMES.includes(argument));
  const program = await (called === undefined ? buildProgram() : buildProgram(called));
  // For `help` with a mistyped name, commander would print the whole help and no suggestion.
  const isMistyped = args[0] === 'help' && args.length > 1 && called === undefined;
  await program.parseAsync(isMistyped ? args.slice(1) : args, { from: 'user' });
} catch (error) {
  printError(`rooftally: ${errorText(error)}`);
  process.exitCode = 1;
}
