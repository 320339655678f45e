/**
 * Replaces the transport of toxiproxy-node-client, which has no time limits and drops the server's
 * error messages.
 *
 * The client keeps its transport in a public field and calls four of its methods; nothing else is
 * relied on.
 */
import type { Toxiproxy as Client } from 'toxiproxy-node-client';
import { ToxiproxyRefusal, type Transport } from './transport.ts';

export type ClientApi = Client['api'];

/** Any status but 2xx throws a ToxiproxyRefusal. */
export function apiOver(transport: Transport): ClientApi {
  async function sendChecked(method: string, url: string, body?: unknown): Promise<string> {
    const reply = await transport.send(method, url, { body });
    if (reply.status >= 200 && reply.status < 300) return reply.body;
    throw new ToxiproxyRefusal(`${method} ${decodeURIComponent(new URL(url).pathname)}`, reply);
  }
  const data = (body: string): { data: never } => ({
    data: (body === '' ? undefined : JSON.parse(body)) as never,
  });
  const api = {
    get: async (url: string) => data(await sendChecked('GET', url)),
    post: async (url: string, body?: unknown) => data(await sendChecked('POST', url, body)),
    delete: async (url: string) => void (await sendChecked('DELETE', url)),
    getText: (url: string) => sendChecked('GET', url),
  };
  // The cast is needed because the client's type has private members, which are never used here.
  return api as unknown as ClientApi;
}
