/** The clients' side of the protocol in `serve.ts`. */
import type { Address, Value } from 'dsp-harness';

export interface Response {
  readonly status: number;
  readonly body: unknown;
}

export interface RegisterSession {
  get(key: string, signal: AbortSignal): Promise<Value>;
  put(key: string, value: Value, signal: AbortSignal): Promise<void>;
  'compare-and-set'(key: string, from: Value, value: Value, signal: AbortSignal): Promise<boolean>;
}

export async function post(
  { host, port }: Address,
  request: object,
  signal: AbortSignal,
): Promise<Response> {
  const body = JSON.stringify(request);
  const response = await fetch(`http://${host}:${port}/`, { method: 'POST', body, signal });
  return { status: response.status, body: await response.json() };
}

/** Throws the server's message unless the request succeeds. */
export async function call(
  address: Address,
  request: object,
  signal: AbortSignal,
): Promise<unknown> {
  const { status, body } = await post(address, request, signal);
  if (status !== 200) throw new Error(String(body));
  return body;
}

export const connectToRegisters = (address: Address): RegisterSession => ({
  get: async (key, signal) => (await call(address, { key }, signal)) as Value,
  put: async (key, value, signal) => void (await call(address, { key, value }, signal)),
  'compare-and-set': async (key, from, value, signal) =>
    (await call(address, { key, from, value }, signal)) === true,
});
