/**
 * The façade: everything that dsp needs from a Toxiproxy server, real or embedded.
 *
 * toxiproxy-node-client implements the API. This module adds what it lacks: time limits and the
 * server's error messages (by replacing its transport), encoding of names in paths, toxics in
 * responses, types, and verification: every change is read back and compared.
 */
import {
  Proxy as ProxyClient,
  Toxic as ToxicClient,
  Toxiproxy as Client,
} from 'toxiproxy-node-client';
import { apiOver } from './client-api.ts';
import { verifyToxicRemoved, verifyProxy, verifyToxic } from './read-back.ts';
import {
  parseToxiproxyResponse,
  type ProxyStates,
  proxyStatesSchema,
  type ProxyState,
  proxyStateSchema,
  toxiproxyVersionSchema,
} from './responses.ts';
import type { ProxySpec, ToxicSpec } from './toxics.ts';
import { createTransport } from './transport.ts';

export interface Toxiproxy extends Disposable {
  version(): Promise<string>;
  proxies(): Promise<ProxyStates>;
  proxy(name: string): Promise<ProxyState>;
  /** Creates the proxies in one call; they must not exist yet. */
  populate(proxies: readonly ProxySpec[]): Promise<ProxyStates>;
  setEnabled(name: string, enabled: boolean): Promise<void>;
  removeProxy(name: string): Promise<void>;
  addToxic(proxy: string, toxic: ToxicSpec): Promise<void>;
  updateToxic(proxy: string, toxic: ToxicSpec): Promise<void>;
  removeToxic(proxy: string, toxic: string): Promise<void>;
}

const requestMsMax = 10_000;

/**
 * `apiUrl` has no trailing slash. Failures are environment errors (exit 69) or a ToxiproxyRefusal.
 */
export function toxiproxyAt(apiUrl: string, timeoutMs = requestMsMax): Toxiproxy {
  const transport = createTransport(timeoutMs);
  const client = new Client(apiUrl);
  client.api = apiOver(transport);

  async function proxies(): Promise<ProxyStates> {
    const { data } = await client.api.get<unknown>(`${apiUrl}/proxies`);
    return new Map(Object.entries(parseToxiproxyResponse(proxyStatesSchema, data, 'GET /proxies')));
  }

  async function proxy(name: string): Promise<ProxyState> {
    const { data } = await client.api.get<unknown>(handle(name).getPath());
    return parseToxiproxyResponse(proxyStateSchema, data, `GET /proxies/${name}`);
  }

  /** The client's object for a proxy, with its name encoded for a path. */
  const handle = (name: string): ProxyClient =>
    new ProxyClient(client, { ...unknownProxy, name: encodeURIComponent(name) });

  return {
    proxies,
    proxy,
    async version() {
      const body: unknown = JSON.parse(await client.getVersion());
      return parseToxiproxyResponse(toxiproxyVersionSchema, body, 'GET /version').version;
    },
    async populate(specs) {
      await client.populate([...specs]);
      const states = await proxies();
      for (const spec of specs) verifyProxy(spec, states.get(spec.name));
      return states;
    },
    async setEnabled(name, enabled) {
      const { listen, upstream } = await proxy(name);
      await handle(name).update({ listen, upstream, enabled });
      verifyProxy({ name, listen, upstream, enabled }, await proxy(name));
    },
    removeProxy: (name) => handle(name).remove(),
    async addToxic(name, toxic) {
      await handle(name).addToxic<ToxicSpec['attributes']>(toxic);
      verifyToxic(name, toxic, await proxy(name));
    },
    async updateToxic(name, toxic) {
      const path = `${handle(name).getPath()}/toxics/${encodeURIComponent(toxic.name)}`;
      await client.api.post(path, toxic);
      verifyToxic(name, toxic, await proxy(name));
    },
    async removeToxic(name, toxic) {
      const body = { ...unknownToxic, name: encodeURIComponent(toxic) };
      await new ToxicClient(client.api, handle(name).getPath(), body).remove();
      verifyToxicRemoved(toxic, await proxy(name));
    },
    [Symbol.dispose]: () => transport[Symbol.dispose](),
  };
}

/** The client requires whole bodies although it only uses the name. */
const unknownProxy = { listen: '', upstream: '', enabled: true, toxics: [] };
const unknownToxic = {
  type: 'latency',
  stream: 'upstream',
  toxicity: 1,
  attributes: {},
} as const;
