/**
 * The handlers of the embedded Toxiproxy's HTTP API for proxies.
 *
 * They validate in the real server's order, which decides which of several errors is reported.
 */
import { ApiError, badRequestBody, missingField } from '../errors.ts';
import { encodeEntries, encodeJson } from '../go/encode.ts';
import type { ProxyRequest } from '../proxy/proxies.ts';
import type { Proxy } from '../proxy/proxy.ts';
import { parseApiBody, readBodyFields } from './body.ts';
import { emptyReply, jsonReply, type ApiReply } from './reply.ts';
import type { ApiCall, Handler } from './request.ts';
import { showProxy } from './show.ts';

export const listProxies: Handler = async ({ proxies }) =>
  jsonReply(200, encodeEntries(proxies.all().map((proxy) => [proxy.spec.name, showProxy(proxy)])));

const proxyFields = { name: 'text', listen: 'text', upstream: 'text', enabled: 'boolean' } as const;

/** Creates a proxy, enabled by default. */
export const addProxy: Handler = async ({ proxies, body }) => {
  const proxy = await proxies.add(
    withDefaults(readBodyFields(parseApiBody(body), proxyFields), ''),
  );
  return jsonReply(201, encodeJson(showProxy(proxy)));
};

export const showOneProxy: Handler = async (call) =>
  jsonReply(200, encodeJson(showProxy(proxyOf(call))));

/** Updates the given fields; the name cannot be changed. */
export const updateProxy: Handler = async (call) => {
  const proxy = proxyOf(call);
  const { listen, upstream, enabled } = {
    ...proxy.spec,
    enabled: proxy.enabled,
    ...readBodyFields(parseApiBody(call.body), proxyFields),
  };
  await proxy.update({ listen, upstream, enabled });
  return jsonReply(200, encodeJson(showProxy(proxy)));
};

export const deleteProxy: Handler = async ({ proxies, variables }) => {
  await proxies.remove(variables['proxy']!);
  return emptyReply(204);
};

/**
 * Validates all proxies before it creates any. It stops at one that cannot listen, and keeps the
 * earlier ones.
 */
export const populate: Handler = async ({ proxies, body, log }) => {
  const created: Proxy[] = [];
  try {
    for (const request of populateRequests(body)) created.push(await proxies.addOrReplace(request));
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    log('warn', 'Populate errors', { error: error.message });
    return populateReply(created, error);
  }
  return populateReply(created);
};

/** Enables every proxy and removes every toxic. It stops at a proxy that cannot listen. */
export const resetAll: Handler = async ({ proxies }) => {
  for (const proxy of proxies.all()) {
    await proxy.start();
    await proxy.chain.removeAll();
  }
  return emptyReply(204);
};

export const proxyOf = ({ proxies, variables }: ApiCall): Proxy => proxies.get(variables['proxy']!);

type ProxyBody = Partial<ProxyRequest>;

/** Fills in optional fields; `where` identifies the proxy in error messages. */
function withDefaults(body: ProxyBody, where: string): ProxyRequest {
  const { name = '', listen = '', upstream = '', enabled = true } = body;
  if (name === '') throw missingField(`name${where}`);
  if (upstream === '') throw missingField(`upstream${where}`);
  return { name, listen, upstream, enabled };
}

function populateRequests(body: string): ProxyRequest[] {
  const parsed = parseApiBody(body) ?? [];
  if (!Array.isArray(parsed)) throw badRequestBody('a list of proxies is expected');
  return parsed
    .map((each) => readBodyFields(each, proxyFields))
    .map((each, index) => withDefaults(each, ` at proxy ${index + 1}`));
}

/** In the real server's format: `proxies` is null if there are none or the request was refused. */
function populateReply(created: readonly Proxy[], error?: ApiError): ApiReply {
  const refusal = error === undefined ? {} : { error: error.message, status: error.status };
  const proxies = created.length === 0 ? null : created.map(showProxy);
  return jsonReply(error?.status ?? 201, encodeJson({ ...refusal, proxies }));
}
