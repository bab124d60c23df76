/** Saves a response's file under the name that the server has given it. */

/** A browser reads the file some time after the click. */
const KEEP_FILE_MS = 60_000;

export function saveFile({ data, response }: { data: unknown; response: Response }): void {
  const disposition = response.headers.get('Content-Disposition') ?? '';
  const [, plain = '', encoded] = /filename="(.*?)"(?:; filename\*=UTF-8''(.*))?/.exec(disposition) ?? [];
  const link = document.createElement('a');
  link.href = URL.createObjectURL(data as Blob);
  link.download = encoded === undefined ? plain : decodeURIComponent(encoded);
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_FILE_MS);
}
