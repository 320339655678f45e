/** What the commands share: their calls, and a ledger of the acknowledged elements. */
import { randomUUID } from 'node:crypto';
import { appendFileSync, readFileSync } from 'node:fs';

/** dsp gives each cluster a private copy of this folder. */
export const ledger = 'ledger.txt';

export async function call(request: RequestInit): Promise<unknown> {
  const url = `http://${process.env['DSP_HOST']}:${process.env['DSP_PORT']}/elements`;
  const response = await fetch(url, { ...request, signal: AbortSignal.timeout(2000) });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}

export async function add(): Promise<void> {
  const element = randomUUID();
  await call({ method: 'POST', body: element });
  appendFileSync(ledger, `${element}\n`);
}

/** Resolves with the number of acknowledged elements that the store lacks. */
export async function countLost(): Promise<number> {
  const acknowledged = readFileSync(ledger, { encoding: 'utf8', flag: 'a+' }).split('\n');
  const stored = new Set((await call({ method: 'GET' })) as string[]);
  return acknowledged.filter((element) => element !== '' && !stored.has(element)).length;
}

/** Asserts as a program without an SDK does. */
export function always(message: string, condition: boolean): void {
  const assertion = { hit: true, must_hit: true, assert_type: 'always', display_type: 'Always' };
  appendFileSync(
    `${process.env['ANTITHESIS_OUTPUT_DIR']}/sdk.jsonl`,
    `${JSON.stringify({ antithesis_assert: { ...assertion, id: message, message, condition } })}\n`,
  );
}
