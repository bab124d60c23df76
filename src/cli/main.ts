/** The `rooftally` command. */
import { errorText } from './output/error-line.ts';
import { printError } from './output/print.ts';
import { buildProgram } from './program.ts';

// Node would print an uncaught error with all its fields, including statements and passwords.
process.on('uncaughtException', (error) => {
  printError(`rooftally: ${errorText(error)}`);
  process.exit(1);
});

try {
  const program = await buildProgram(process.argv[2]);
  await program.parseAsync();
} catch (error) {
  printError(`rooftally: ${errorText(error)}`);
  process.exitCode = 1;
}
