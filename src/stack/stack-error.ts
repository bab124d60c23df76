// An error in finding or starting an embedded server. The command line shows its message without a stack trace.

export class StackError extends Error {
  readonly code = 'STACK';
  override readonly name = 'StackError';
}
