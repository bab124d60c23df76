/** An error answer of the server, which is a problem document (RFC 9457). */
export class RefusedError extends Error {
  readonly status: number;
  readonly code: string;
  readonly title: string;
  readonly traceId: string | null;
  /** All members of the problem document, including special ones such as the mappings that conflict. */
  readonly members: Readonly<Record<string, unknown>>;

  constructor(status: number, problem: Partial<Record<'code' | 'title' | 'detail' | 'traceId', string>>) {
    super(problem.detail ?? `HTTP ${status}`);
    this.name = 'RefusedError';
    this.status = status;
    this.code = problem.code ?? 'UNKNOWN';
    this.title = problem.title ?? `HTTP ${status}`;
    this.traceId = problem.traceId ?? null;
    this.members = problem;
  }
}

/** Unlike a refusal, this leaves open whether the server has made the change. */
export class NoAnswerError extends Error {}
