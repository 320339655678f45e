/**
 * Refused requests and their responses, recorded from the real Toxiproxy 2.12 built with Go 1.26.
 *
 * The server had one proxy, `standing`, with one toxic, `slow`, of type latency.
 */
/** The request, the status, and the JSON's `error`. */
export type Refusal = readonly [
  method: string,
  path: string,
  body: string,
  status: number,
  error: string,
];

const proxy = (fields: string): string => `{"name":"new","upstream":"127.0.0.1:1",${fields}}`;

export const refusals: readonly Refusal[] = [
  // Invalid proxies.
  ['POST', '/proxies', 'null', 400, 'missing required field: name'],
  ['POST', '/proxies', '{"name":""}', 400, 'missing required field: name'],
  ['POST', '/proxies', '{"name":"new"}', 400, 'missing required field: upstream'],
  ['POST', '/proxies', '{"name":"standing","upstream":"u:1"}', 409, 'proxy already exists'],
  [
    'POST',
    '/proxies',
    proxy('"listen":"127.0.0.1"'),
    500,
    'listen tcp: address 127.0.0.1: missing port in address',
  ],
  [
    'POST',
    '/proxies',
    proxy('"listen":"127.0.0.1:99999"'),
    500,
    'listen tcp: address 99999: invalid port',
  ],
  [
    'POST',
    '/proxies',
    proxy('"listen":"127.0.0.1:-1"'),
    500,
    'listen tcp: address -1: invalid port',
  ],
  [
    'POST',
    '/proxies',
    proxy('"listen":"127.0.0.1:nosuch"'),
    500,
    'listen tcp: lookup tcp/nosuch: unknown port',
  ],
  [
    'POST',
    '/proxies',
    proxy('"listen":"1:2:3"'),
    500,
    'listen tcp: address 1:2:3: too many colons in address',
  ],
  [
    'POST',
    '/proxies',
    proxy('"listen":"[::1"'),
    500,
    "listen tcp: address [::1: missing ']' in address",
  ],
  [
    'POST',
    '/proxies',
    proxy('"listen":"[::1]"'),
    500,
    'listen tcp: address [::1]: missing port in address',
  ],
  [
    'POST',
    '/proxies',
    proxy('"listen":"[::1]:1:2"'),
    500,
    'listen tcp: address [::1]:1:2: too many colons in address',
  ],
  [
    'POST',
    '/proxies',
    proxy('"listen":"a]:1"'),
    500,
    "listen tcp: address a]:1: unexpected ']' in address",
  ],
  ['GET', '/proxies/none', '', 404, 'proxy not found'],
  ['POST', '/proxies/none', '{', 404, 'proxy not found'],
  ['DELETE', '/proxies/none', '', 404, 'proxy not found'],
  ['PATCH', '/proxies/standing', '{"listen":"bad"}', 500, 'address bad: missing port in address'],
  // Invalid toxics.
  ['GET', '/proxies/none/toxics', '', 404, 'proxy not found'],
  ['GET', '/proxies/standing/toxics/none', '', 404, 'toxic not found'],
  ['DELETE', '/proxies/standing/toxics/none', '', 404, 'toxic not found'],
  ['PATCH', '/proxies/standing/toxics/none', '', 404, 'toxic not found'],
  ['POST', '/proxies/standing/toxics', '{}', 400, 'invalid toxic type'],
  ['POST', '/proxies/standing/toxics', '{"type":"Latency"}', 400, 'invalid toxic type'],
  ['POST', '/proxies/standing/toxics', '{"type":"toString"}', 400, 'invalid toxic type'],
  [
    'POST',
    '/proxies/standing/toxics',
    '{"type":"bad","stream":"bad"}',
    400,
    'stream was invalid, can be either upstream or downstream',
  ],
  ['POST', '/proxies/standing/toxics', '{"type":"bad","name":"slow"}', 400, 'invalid toxic type'],
  [
    'POST',
    '/proxies/standing/toxics',
    '{"type":"timeout","name":"slow","stream":"upstream"}',
    409,
    'toxic already exists',
  ],
];

/**
 * Bodies that are not JSON, or JSON of another shape. The two servers describe the error
 * differently.
 */
export const badBodies: readonly (readonly [method: string, path: string, body: string])[] = [
  ['POST', '/proxies', ''],
  ['POST', '/proxies', '{'],
  ['POST', '/proxies', 'x'],
  ['POST', '/proxies', '{"a":1,}'],
  ['POST', '/proxies', '[1 2]'],
  ['POST', '/proxies', '[]'],
  ['POST', '/proxies', '12'],
  ['POST', '/proxies', '{"name":1}'],
  ['POST', '/proxies', proxy('"enabled":"x"')],
  ['PATCH', '/proxies/standing', '{'],
  ['POST', '/proxies/standing/toxics', ''],
  ['POST', '/proxies/standing/toxics', '{"type":"latency","attributes":3}'],
  ['POST', '/proxies/standing/toxics', '{"type":"latency","attributes":{"latency":"x"}}'],
  ['POST', '/proxies/standing/toxics', '{"type":"latency","attributes":{"jitter":1.5}}'],
  ['POST', '/proxies/standing/toxics', '{"type":"latency","toxicity":"1"}'],
  ['PATCH', '/proxies/standing/toxics/slow', ''],
  ['PATCH', '/proxies/standing/toxics/slow', '{"toxicity":"a"}'],
  ['PATCH', '/proxies/standing/toxics/slow', '{"attributes":[]}'],
];
