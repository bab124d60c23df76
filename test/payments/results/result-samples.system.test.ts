/**
 * Files of payment results as banks and clerks make them (`test/files/samples`). Each is checked against one order, which
 * holds exactly the four clean bills. `expected.json` lists the right outcomes of a file; the first is the best.
 */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { importsOn } from '../../support/api/imports.ts';
import { Mappings, OrderBills } from '../../support/database/tables.ts';
import { changeRow } from '../../support/rows/factory.ts';
import {
  approvePublished,
  backdateOrder,
  makePayableRoofs,
  openPayments,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';

interface Result {
  readonly partnerStationNo: string;
  readonly billYearMonth: string;
  readonly result: string;
  readonly amount?: string;
  readonly paidTime?: string;
  readonly failureReason?: string;
}
interface ImportRow {
  readonly outcome: string;
  readonly amount: string | null;
  readonly values: Readonly<Record<string, string | null>>;
  readonly message: string | null;
}
interface Outcome {
  readonly rows: 'clean' | Result[];
  readonly refusedRows?: number;
  readonly says?: string[];
}

const read = (path: string) => readFileSync(new URL(`../../files/samples/${path}`, import.meta.url));
const { clean, files } = JSON.parse(read('expected.json').toString()) as {
  clean: { payments: Result[]; bills: { partnerStationNo: string; billYearMonth: string; rent: string }[] };
  files: Record<string, { right: Outcome[] }>;
};

describe('payments: sample files of payment results', () => {
  let world: Payments;
  let orderId: string;
  before(async () => {
    world = await openPayments();
    const roofs = await makePayableRoofs(world, { stations: 2, months: ['2026-08', '2026-10'] });
    const submit = await submitAll(world, roofs);
    ({ orderId } = submit);
    await world.drain(roofs.partnerOrgId);
    await approvePublished(world, submit);
    await backdateOrder(world.store, orderId);
    // Both lists are in the order of stations and months.
    for (const [at, { platformStationId, partnerBillId }] of roofs.bills.entries()) {
      const { partnerStationNo, rent } = clean.bills[at]!;
      await changeRow(
        world.store,
        Mappings,
        { platform_station_id: platformStationId },
        { partner_station_no: partnerStationNo },
      );
      await changeRow(world.store, OrderBills, { partner_bill_id: partnerBillId }, { amount: rent });
    }
  });
  after(() => world.close());

  /** @param taken may have nulls for the values that a result lacks */
  function expectOutcome(outcome: Outcome, taken: readonly object[], refusals: readonly string[]): void {
    const results = (outcome.rows === 'clean' ? clean.payments : outcome.rows).map((one) => ({
      amount: null,
      failureReason: null,
      ...one,
      paidTime: one.paidTime === undefined ? null : new Date(one.paidTime).toISOString(),
    }));
    expect(taken, refusals.join(' ')).to.deep.equal(results);
    expect(refusals).to.have.length(outcome.refusedRows ?? 0);
    if (outcome.says !== undefined) expect(refusals.join(' ')).to.match(new RegExp(outcome.says.join('|')));
  }

  for (const [path, { right }] of Object.entries(files).filter(([path]) => path.startsWith('payments/'))) {
    // The reader does not guess which cells belong together, so it refuses the row of an amount that a comma has split.
    const outcome = right[path.endsWith('thousands-without-quotes.csv') ? 1 : 0]!;

    it(`PAY-10 ${path} gives its expected result`, async () => {
      const imports = importsOn(world.plane, world.engine);
      const { id, refusal } = await imports.check(`kind=results&order=${orderId}`, read(path));
      expect(refusal).to.equal(null);
      const rows: ImportRow[] = await imports.rowsOf(id);
      expectOutcome(
        outcome,
        rows
          .filter((row) => row.outcome === 'CREATED')
          .map(({ amount, values }) => ({
            partnerStationNo: values.partnerStationNo,
            billYearMonth: values.billYearMonth,
            result: values.paymentResult,
            amount,
            paidTime: amount === null ? null : values.paidTime,
            failureReason: values.failureReason ?? null,
          })),
        rows.flatMap(({ message }) => message ?? []),
      );
    });
  }
});
