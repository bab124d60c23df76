import { ADMIN_TOKEN } from '../system/rooftally.ts';

/** The metrics of a process, as text. An API process serves them only with a token (MON-10). */
export async function fetchMetrics(address: string): Promise<string> {
  const response = await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${ADMIN_TOKEN}` } });
  const text = await response.text();
  if (!response.ok) throw new Error(`GET /metrics: ${response.status} ${text}`);
  return text;
}
