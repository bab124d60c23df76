/** Gives the tests, and the commands that they start, a data directory that is not the developer's own (RUN-11). */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folder = mkdtempSync(join(tmpdir(), 'rooftally-data-home-'));
process.env.XDG_DATA_HOME = folder;
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
