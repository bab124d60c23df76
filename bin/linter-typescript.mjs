// Gives tools that import "typescript" a version that they can use. Version 7 has no parser for them: the dependency
// linter would read no TypeScript file and report nothing. So these tools get version 6.

import { registerHooks } from 'node:module';

const TYPESCRIPT_IMPORT = /^typescript(?=$|\/)/;
const REPLACEMENT = '@typescript/typescript6';

registerHooks({
  resolve: (specifier, context, next) => next(specifier.replace(TYPESCRIPT_IMPORT, REPLACEMENT), context),
});
