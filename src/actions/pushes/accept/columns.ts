/**
 * Typed arrays that grow. A large push keeps each property of its rows in one such column, which needs about a tenth of
 * the memory that an object for each row would need.
 */
const INITIAL_CAPACITY = 1024;

type Numbers = Uint8Array | Uint32Array | Float64Array | BigInt64Array;
type ValueOf<Column extends Numbers> = Column extends BigInt64Array ? bigint : number;

export class GrowingColumn<Column extends Numbers> {
  readonly #make: (capacity: number) => Column;
  #values: Column;
  #length = 0;

  constructor(make: (capacity: number) => Column) {
    this.#make = make;
    this.#values = make(INITIAL_CAPACITY);
  }

  get length(): number {
    return this.#length;
  }

  push(value: ValueOf<Column>): void {
    if (this.#length === this.#values.length) this.#grow();
    this.#values[this.#length++] = value;
  }

  at(index: number): ValueOf<Column> {
    if (index >= this.#length) throw new RangeError(`No row ${index}`);
    return this.#values[index] as ValueOf<Column>;
  }

  set(index: number, value: ValueOf<Column>): void {
    this.#values[index] = value;
  }

  #grow(): void {
    const grown = this.#make(this.#values.length * 2);
    grown.set(this.#values as never);
    this.#values = grown;
  }
}

const DIGEST_BYTES = 32;

/** A column of SHA-256 digests, written and read as lower-case hex. */
export class DigestColumn {
  #bytes = Buffer.alloc(INITIAL_CAPACITY * DIGEST_BYTES);
  #length = 0;

  push(hex: string): void {
    if ((this.#length + 1) * DIGEST_BYTES > this.#bytes.length) {
      this.#bytes = Buffer.concat([this.#bytes, Buffer.alloc(this.#bytes.length)]);
    }
    this.#length += 1;
    this.set(this.#length - 1, hex);
  }

  set(index: number, hex: string): void {
    this.#bytes.write(hex, index * DIGEST_BYTES, 'hex');
  }

  at(index: number): string {
    return this.#bytes.toString('hex', index * DIGEST_BYTES, (index + 1) * DIGEST_BYTES);
  }
}
