/** For the image: unpacks MySQL's own `mysqldump` and `mysql` where `rooftally backup` looks for them. */
import { join } from 'node:path';
import { locateClients } from '../src/stack/client-programs.ts';

const root = join(import.meta.dirname, '../.stack');
await locateClients({ flavour: 'mysql', searchPath: '', root, log: (line) => console.log(line) });
