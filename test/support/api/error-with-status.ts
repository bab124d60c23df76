import { RefusedError } from '../../../src/errors/errors.ts';

/** An error that is answered with 429, 500 or 503. */
export function errorWithStatus(status: number): Error {
  if (status === 500) return new Error('failed');
  return new RefusedError(status === 503 ? 'unavailable' : 'too-many', 'TEST', { en: 'failed', zh: '失败' });
}
