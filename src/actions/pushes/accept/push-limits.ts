/**
 * Counts the rows and stations of a push while it is read. The first one over a limit refuses the whole push (ING-7).
 */
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { RowLimits } from './limits.ts';

const SPLIT_IT: Text = {
  en: 'Split it into several pushes, each with its own Idempotency-Key.',
  zh: '请拆分为多次报送，并分别使用不同的 Idempotency-Key。',
};

export class PushLimits {
  readonly #limits: RowLimits;
  readonly #stationNos = new Set<string>();
  #rowCount = 0;
  #entryCount = 0;

  constructor(limits: RowLimits) {
    this.#limits = limits;
  }

  /** @throws RefusedError 413 */
  countRow(): void {
    this.#rowCount += 1;
    if (this.#rowCount > this.#limits.rowsMax) throw tooManyBills(this.#limits.rowsMax);
  }

  /**
   * Counts one entry of a station. A station may have many entries (in a table, one for each bill), but counts once for
   * `stationsMax`. The entries are limited, too, because even one without bills needs memory.
   * @param stationNo null if the entry has no readable station number
   * @throws RefusedError 413
   */
  countStation(stationNo: string | null): void {
    this.#entryCount += 1;
    if (stationNo !== null) this.#stationNos.add(stationNo);
    const entriesMax = this.#limits.rowsMax + this.#limits.stationsMax;
    if (this.#stationNos.size > this.#limits.stationsMax || this.#entryCount > entriesMax) {
      throw tooMany('stationsMax', this.#limits.stationsMax, { en: 'stations', zh: '个电站' });
    }
  }
}

export function tooManyBills(rowsMax: number): RefusedError {
  return tooMany('rowsMax', rowsMax, { en: 'bills', zh: '笔账单' });
}

/** The limit is the database's, in bytes of its own log, so the refusal can name no number of bills (RUN-61). */
export function tooLargeToStore(): RefusedError {
  return new RefusedError('too-large', 'PUSH_TOO_LARGE', {
    en: `The push is more than our database can store at once. ${SPLIT_IT.en}`,
    zh: `本次报送超过了我方数据库单次可保存的上限。${SPLIT_IT.zh}`,
  });
}

function tooMany(name: string, value: number, noun: Text): RefusedError {
  return new RefusedError(
    'too-large',
    'PUSH_TOO_LARGE',
    {
      en: `A push may have at most ${value} ${noun.en} (${name}). ${SPLIT_IT.en}`,
      zh: `单次报送最多 ${value} ${noun.zh}（${name}）。${SPLIT_IT.zh}`,
    },
    { limit: { name, value } },
  );
}
