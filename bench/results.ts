/** The figures that the benchmark measures and reports. */
import type { Cost } from './cost.ts';
import type { PushSpeed } from './push-speed.ts';

export interface StepResult {
  readonly name: string;
  readonly cost: Cost;
}

export interface PageResult {
  readonly path: string;
  /** The step after which the page was asked. */
  readonly after: string;
  readonly cost: Cost;
}

export interface MonthResult {
  readonly month: string;
  readonly steps: readonly StepResult[];
  readonly pages: readonly PageResult[];
  readonly addedBytes: number;
}

export interface CompanyResult {
  readonly roofs: number;
  readonly stations: StepResult;
  readonly months: readonly MonthResult[];
  readonly rareWork: readonly StepResult[];
  readonly databaseBytes: number;
  readonly peakMemoryMb: number;
}

export interface Durability {
  readonly binaryLog: boolean;
  readonly syncBinlog: string;
  readonly flushLogAtCommit: string;
}

export interface BenchResult {
  readonly database: string;
  readonly durability: Durability | null;
  readonly pushSpeed: PushSpeed | null;
  readonly companies: readonly CompanyResult[];
}
