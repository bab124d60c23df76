/** What the demo offers on Today in place of partners and a bank (DEM-2). `examples/demo/company/` makes the files. */

export interface DemoFile {
  readonly name: string;
  readonly text: string;
}

export type DemoOffers = Readonly<Record<'bills' | 'bank', readonly DemoFile[]>>;
