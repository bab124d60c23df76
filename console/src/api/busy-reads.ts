/** Repeats a read that met other work on the same data. A change is never repeated: its user decides again (INB-9). */
const ATTEMPTS_MAX = 4;
const PAUSE_MS = 500;

/** These are sent with POST because of their body or their entry in the audit log, but change no business data. */
const READING_POSTS = /[/-](reveals?|previews?|search|searches)$/;
/** These are sent with GET, but record that a payment has gone to the bank. */
const WRITING_GETS = /\/(bank-files|payment-list)$/;

export function isRead(method: string, path: string): boolean {
  return method === 'GET' ? !WRITING_GETS.test(path) : method === 'POST' && READING_POSTS.test(path);
}

/** The query client cannot do this, because its retries wait while a dialog is open. */
export function repeatingBusyReads(send: (request: Request) => Promise<Response>): typeof fetch {
  return async (input, init) => {
    const request = new Request(input, init);
    if (!isRead(request.method, new URL(request.url).pathname)) return send(request);
    for (let attempt = 1; ; attempt++) {
      const response = await send(request.clone());
      if (attempt === ATTEMPTS_MAX || !(await isBusy(response))) return response;
      await new Promise((resolve) => setTimeout(resolve, attempt * PAUSE_MS));
      request.signal.throwIfAborted();
    }
  };
}

async function isBusy(response: Response): Promise<boolean> {
  if (response.status !== 503) return false;
  // A proxy's 503 has no problem document.
  const problem = await (response.clone().json() as Promise<{ code?: string } | null>).catch(() => null);
  return problem?.code === 'BUSY';
}
