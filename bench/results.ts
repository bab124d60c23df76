/** The figures that the benchmark measures and reports. */
import type { CompanyFigures } from './company-figures.ts';
import { type Cost, processorMsOf } from './cost.ts';
import type { EngineFigures } from './engine-figures.ts';
import { PUSH_STEP } from './month.ts';
import type { PushSpeed } from './push-speed.ts';
import type { JobResult } from './scheduled-jobs.ts';

export interface StepResult {
  readonly name: string;
  readonly cost: Cost;
  readonly rowsByBasis?: Readonly<Record<string, number>>;
}

export interface PageResult {
  readonly path: string;
  /** The step after which the page was asked. */
  readonly after: string;
  readonly cost: Cost;
  /** The time until a late answer was announced (CON-67). `cost` lasts until it has come. */
  readonly announcedMs?: number | null;
}

export interface MonthResult {
  readonly month: string;
  readonly steps: readonly StepResult[];
  readonly pages: readonly PageResult[];
  readonly addedBytes: number;
}

export interface OldCompanyResult {
  /** The number of paid months before the measured one. */
  readonly history: number;
  readonly loadMs: number;
  readonly month: MonthResult;
  readonly jobs: readonly JobResult[];
  readonly verify: Cost;
}

export interface CompanyResult {
  readonly roofs: number;
  readonly stations: StepResult;
  readonly payees?: StepResult;
  /** Only with `--history`. */
  readonly old?: OldCompanyResult | null;
  readonly months: readonly MonthResult[];
  readonly rareWork: readonly StepResult[];
  readonly databaseBytes: number;
  readonly peakMemoryMb: number;
  /** Only with `--json`, for the largest company. */
  readonly figures: CompanyFigures | null;
}

export interface Durability {
  readonly binaryLog: boolean;
  readonly syncBinlog: string;
  readonly flushLogAtCommit: string;
}

export interface BenchResult {
  readonly database: string;
  readonly settings?: string;
  readonly durability: Durability | null;
  readonly pushSpeed: PushSpeed | null;
  /** Only with `--json`. */
  readonly engine: EngineFigures | null;
  readonly companies: readonly CompanyResult[];
}

export function firstAnswerMsOf({ announcedMs, cost }: PageResult): number {
  return announcedMs ?? cost.tookMs;
}

/** The processor time of the month's push. */
export function pushMsOf({ steps }: MonthResult): number {
  return processorMsOf(steps.find(({ name }) => name === PUSH_STEP)!.cost);
}
