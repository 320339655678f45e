/** Serialises proxies and toxics for the HTTP API, with the fields in the real server's order. */
import type { Proxy } from '../proxy/proxy.ts';
import type { Toxic } from '../proxy/toxic.ts';

export const showToxic = ({ attributes, name, type, stream, toxicity }: Toxic) => ({
  attributes,
  name,
  type,
  stream,
  toxicity,
});

/** Includes its toxics, upstream ones first. */
export const showProxy = ({ spec, enabled, chain }: Proxy) => ({
  name: spec.name,
  listen: spec.listen,
  upstream: spec.upstream,
  enabled,
  // The real server includes this field by accident, and some clients compare whole responses.
  Logger: {},
  toxics: chain.all().map(showToxic),
});
