/** A proxy that gives up on a request does not know its outcome. The server may have done the work, or may still do it. */
import type { Text } from './text.ts';

export const PROXY_GAVE_UP: readonly number[] = [502, 504];

export const NO_ANSWER: Text = {
  en:
    'Rooftally did not respond. The action may still have been ' +
    'completed, so check the current state before you try again.',
  zh: '没有收到 Rooftally 的响应。操作可能已经完成，请先查看当前状态，再决定是否重试。',
};

/** With this value of the header `Prefer`, long work is answered at once, before a proxy gives up (CON-67). */
export const RESPOND_ASYNC = 'respond-async';

export interface LateAnswer {
  readonly id: string;
  readonly progress: number | null;
  readonly ended: { readonly status: number; readonly body: unknown } | null;
}

/** The body of a late answer to a request for a file. */
export interface LateFile {
  readonly headers: Readonly<Record<'Content-Type' | 'Content-Disposition', string>>;
  readonly base64: string;
}
