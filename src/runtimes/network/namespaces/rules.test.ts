import { describe, expect, test } from 'vitest';
import { clientsHost, type Link, nodeId } from '../../../core/model/ids.ts';
import { addressesOf, probeSource } from './addresses.ts';
import { addPair, hubRules, nodeRules, removeAll, removePair } from './rules.ts';

const n1 = nodeId(1);
const n2 = nodeId(2);
const addresses = addressesOf('198.18.7', [n1, n2]);

const proxied = (link: Link, ...ports: readonly (readonly [node: number, proxy: number])[]) => ({
  link,
  proxies: ports.map(([node, proxy]) => ({
    listen: { host: addresses.hub, port: proxy },
    upstream: { host: addresses.behind(link), port: node },
  })),
});

const mapOf = (rules: string, name: string): Readonly<Record<string, string>> => {
  const elements = new RegExp(`map ${name} \\{.* elements = \\{ (.*?) \\}`).exec(rules)?.[1];
  return Object.fromEntries(elements?.split(', ').map((each) => each.split(' : ')) ?? []);
};

/** The statements of the chain with this type and hook. */
const chainOf = (rules: string, type: string, hook: string): readonly string[] =>
  new RegExp(`type ${type} hook ${hook} .*\\n([^]*?)\\n  \\}`)
    .exec(rules)![1]!
    .split('\n')
    .map((line) => line.trim());

describe("the hub's rules", () => {
  const rules = hubRules(
    addresses,
    [n1, n2],
    [
      proxied({ from: n1, to: n2 }, [2380, 4001], [2381, 4002]),
      proxied({ from: clientsHost, to: n1 }, [2379, 4003]),
    ],
  );

  test('send each port of a link to its proxy, in the direction of the link only', () => {
    expect(mapOf(rules, 'proxies')).toEqual({
      '198.18.7.1 . 198.18.7.2 . 2380': '198.18.7.254 . 4001',
      '198.18.7.1 . 198.18.7.2 . 2381': '198.18.7.254 . 4002',
      '198.18.7.253 . 198.18.7.1 . 2379': '198.18.7.254 . 4003',
    });
  });

  test("deliver a proxy's connection to the receiver, from the sender's address", () => {
    const behind = addresses.behind({ from: n1, to: n2 });
    expect(mapOf(rules, 'receivers')[behind]).toBe('198.18.7.2');
    expect(mapOf(rules, 'senders')[behind]).toBe('198.18.7.1');
  });

  test("deliver a direct connection from the hub's address, which no cut matches", () => {
    expect(mapOf(rules, 'receivers')[addresses.direct(n2)]).toBe('198.18.7.2');
    expect(mapOf(rules, 'senders')[addresses.direct(n2)]).toBe(addresses.hub);
  });

  test('drop the packets of a cut both before and after address translation', () => {
    for (const hook of ['prerouting priority raw', 'postrouting priority srcnat + 100'])
      expect(rules).toContain(`hook ${hook};\n    ip saddr . ip daddr @cut drop\n`);
  });

  test('reject refused pairs, accept the rest of the subnet, and reject what would leave it', () => {
    expect(chainOf(rules, 'filter', 'forward')).toEqual([
      expect.stringMatching(/l4proto tcp .*@refused reject with tcp reset$/),
      expect.stringMatching(/^ct direction original .*@refused reject$/),
      expect.stringMatching(/^ct direction reply meta l4proto udp .*@refused reject$/),
      'ip daddr 198.18.7.0/24 accept',
      expect.stringMatching(/^reject/),
    ]);
  });

  test('have no empty list of elements, which nft refuses', () => {
    const withoutLinks = hubRules(addresses, [n1], []);
    expect(withoutLinks).toMatch(/map proxies \{ type [^;]*; \}/);
    expect(mapOf(withoutLinks, 'receivers')).toEqual({ '198.18.7.101': '198.18.7.1' });
  });
});

describe("a node's rules", () => {
  const rulesOf = (asLocalhost: boolean) => nodeRules(addresses, '198.18.7.2', asLocalhost);

  test('show connections as coming from localhost only on request', () => {
    expect(chainOf(rulesOf(true), 'nat', 'input')).toEqual([
      'meta l4proto tcp ip saddr 198.18.7.0/24 snat ip to 127.0.0.1',
    ]);
    expect(chainOf(rulesOf(false), 'nat', 'input')).toEqual(['']);
  });

  test("do not record a probe as the node's contact, and give it the node's address", () => {
    expect(chainOf(rulesOf(false), 'filter', 'output')[0]).toBe(`ip saddr ${probeSource} accept`);
    expect(chainOf(rulesOf(false), 'nat', 'postrouting')).toEqual([
      `ip saddr ${probeSource} snat ip to 198.18.7.2`,
    ]);
  });
});

describe.each(['cut', 'refused'] as const)('the set %s', (set) => {
  const link = { from: n2, to: clientsHost };
  const element = `element ip dsp ${set} { 198.18.7.2 . 198.18.7.253 }\n`;

  test('is declared, and gets one direction of a pair', () => {
    expect(hubRules(addresses, [n1], [])).toContain(`set ${set} { type ipv4_addr . ipv4_addr;`);
    expect(addPair(set, addresses, link)).toBe(`add ${element}`);
  });

  test('gets a pair before losing it, because deleting a missing one is an error', () => {
    expect(removePair(set, addresses, link)).toBe(`add ${element}delete ${element}`);
  });

  test('is emptied without the rest of the table', () => {
    expect(removeAll(set)).toBe(`flush set ip dsp ${set}\n`);
  });
});
