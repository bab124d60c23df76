/**
 * Receives a request body into a temporary file (the spool), as fast as the client sends it. Size and time are limited,
 * and no database connection is held meanwhile (ING-7).
 */
import type { Request } from 'express';
import type { IngestLimits } from '../../actions/pushes/accept/limits.ts';
import { SpoolFile } from '../../actions/pushes/accept/spool-file.ts';
import { RefusedError } from '../../errors/errors.ts';
import { bodyDigestOf } from './body-digest.ts';
import { type BodyEncoding, type BodySink, bodySink, tooManyBytes } from './body-sink.ts';

/**
 * @returns the unzipped body
 * @throws RefusedError 413 over `bytesMax`, 408 over `receiveTimeoutMs`, 400 if the connection was closed too early or the
 * gzip data is incomplete, 400 or 401 if the body does not match its digest. The stream stays open for the answer.
 */
export async function receiveBody(
  request: Request,
  encoding: BodyEncoding,
  limits: IngestLimits,
): Promise<SpoolFile> {
  if (Number(request.headers['content-length'] ?? 0) > limits.bytesMax) throw tooManyBytes(limits);
  const spool = await SpoolFile.open(limits.spoolDir);
  try {
    using sink = bodySink(encoding, spool, limits);
    await receiveInto(sink, request, limits);
    return spool;
  } catch (error) {
    await spool[Symbol.asyncDispose]();
    throw error;
  }
}

/**
 * Reads with events, one chunk at a time. An iterator would keep hold of the stream after a refusal, and the rest of
 * the body could not be read and discarded (`src/http/linger.ts`).
 */
async function receiveInto(sink: BodySink, request: Request, limits: IngestLimits): Promise<void> {
  if (request.destroyed) throw incompleteBody(null);
  const digest = bodyDigestOf(request);
  const received = Promise.withResolvers<void>();
  const timer = setTimeout(() => received.reject(tooSlow(limits)), limits.receiveTimeoutMs);
  let receivedBytes = 0;
  let written = Promise.resolve();
  const onData = (chunk: Buffer): void => {
    receivedBytes += chunk.length;
    // The compressed bytes are limited, too, because an endless gzip body may unzip to nothing.
    if (receivedBytes > limits.bytesMax) {
      received.reject(tooManyBytes(limits));
      return;
    }
    request.pause();
    digest.add(chunk);
    written = sink.write(chunk);
    written.then(() => request.resume(), received.reject);
  };
  // A paused stream may emit `end` while the last chunk is still being written.
  const onEnd = (): void => {
    request.off('close', onAborted);
    written.then(() => sink.end()).then(received.resolve, received.reject);
  };
  const onAborted = (error?: Error): void => received.reject(incompleteBody(error));
  request.on('data', onData).on('end', onEnd).on('error', onAborted).on('close', onAborted);
  await received.promise.finally(() => {
    clearTimeout(timer);
    request.off('data', onData).off('end', onEnd).off('close', onAborted);
  });
  // Throws if the client sent a `Content-Digest` header that does not match the received bytes.
  digest.compare();
}

function incompleteBody(cause: unknown): RefusedError {
  const detail = {
    en: 'The connection was closed before the body was complete. Send the request again.',
    zh: '连接在内容传输完成前断开，请重新发送请求。',
  };
  return new RefusedError('malformed', 'BODY_INCOMPLETE', detail, {}, { cause });
}

function tooSlow(limits: IngestLimits): RefusedError {
  return new RefusedError(
    'too-slow',
    'RECEIVE_TIMEOUT',
    {
      en: `The body did not arrive within ${limits.receiveTimeoutMs} ms (receiveTimeoutMs). Split it into several pushes, or use a faster connection.`,
      zh: `请求内容未在 ${limits.receiveTimeoutMs} 毫秒（receiveTimeoutMs）内传输完成。请拆分为多次报送，或使用更快的网络。`,
    },
    { limit: { name: 'receiveTimeoutMs', value: limits.receiveTimeoutMs } },
  );
}
