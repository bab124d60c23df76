/** Creates the files of the example. Each record has its own line, so that changes are easy to read in a diff. */

import { expectation } from './expectation.ts';
import { examplePushes, type PushBody } from './pushes.ts';
import { exampleSeeds } from './seeds.ts';
import { exampleSpreadsheets } from './spreadsheets.ts';

/** @returns the text of each file, by its path within `examples/` */
export function exampleFiles(): Map<string, string> {
  const seeds = exampleSeeds();
  const files = new Map<string, string>([
    ['seed/partners.json', list(seeds.partners)],
    ['seed/snapshots.json', list(seeds.snapshots)],
    ['seed/bill-locks.json', list(seeds.billLocks)],
    ['seed/cancelled-snapshots.json', list(seeds.cancelledSnapshots)],
    ['expected.json', `${JSON.stringify(expectation(), null, 2)}\n`],
  ]);
  for (const [name, text] of exampleSpreadsheets()) files.set(`files/${name}`, text);
  for (const push of examplePushes()) files.set(`pushes/${push.file}`, pushText(push.body));
  return files;
}

function list(records: readonly object[]): string {
  return `[\n${records.map((record) => `  ${JSON.stringify(record)}`).join(',\n')}\n]\n`;
}

function pushText(body: PushBody): string {
  const stations = body.stations.map(({ bills, ...header }) => {
    const lines = bills.map((bill) => `      ${JSON.stringify(bill)}`).join(',\n');
    // The closing brace of the station is cut off, so that its bills can follow on their own lines.
    return `    ${JSON.stringify(header).slice(0, -1)},"bills":[\n${lines}\n    ]}`;
  });
  const totals = `  "totalCount": ${body.totalCount},\n  "totalAmount": "${body.totalAmount}"`;
  return `{\n  "stations": [\n${stations.join(',\n')}\n  ],\n${totals}\n}\n`;
}
