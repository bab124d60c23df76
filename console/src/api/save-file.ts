/** Saves a response's file under the name that the server has given it. */
import { parse } from 'content-disposition';

/** A browser reads the file some time after the click. */
const KEEP_FILE_MS = 60_000;

export function saveFile({ data, response }: { data: unknown; response: Response }): void {
  const { parameters } = parse(response.headers.get('Content-Disposition') ?? 'attachment');
  const link = document.createElement('a');
  link.href = URL.createObjectURL(data as Blob);
  link.download = parameters.filename ?? '';
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_FILE_MS);
}
