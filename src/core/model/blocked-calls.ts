/** Attempts of nodes to reach something outside the cluster, and the advice for them. */

export interface BlockedTarget {
  /** The name that the node looked up, or else an IPv4 address. */
  readonly host: string;
  /** Absent if the node only looked the name up. */
  readonly port?: number;
  readonly isUdp?: true;
}

export interface BlockedCall extends BlockedTarget {
  readonly node: string;
}

/** The `f` of the mark, whose value is `{ calls }`, and the type of its note. */
export const callsBlocked = 'calls-blocked';

export function describeBlocked(calls: readonly BlockedCall[]): string {
  const nodes = listed(calls.map(({ node }) => node));
  const targets = calls.map(
    ({ host, port, isUdp }) =>
      `${host}${port === undefined ? '' : `:${port}`}${isUdp ? ' (UDP)' : ''}`,
  );
  const names = calls.map(({ host }) => host).filter((host) => !/^(localhost|[\d.]+)$/.test(host));
  const tcp = calls
    .filter(({ isUdp }) => !isUdp)
    .map(({ host, port }) => `${host}:${port ?? 'PORT'}`);
  const mock =
    names.length > 0
      ? `add a mock as a role with aliases: ${literal(names)}`
      : "add a mock as a role and use the role's name";
  const allow =
    tcp.length > 0 ? `, or allow real calls with outside: ${literal(tcp)} in defineSystem` : '';
  return `dsp blocked calls from ${nodes} to ${listed(targets)}, outside the cluster: ${mock}${allow}`;
}

const shownMax = 8;

const distinct = (items: readonly string[]): readonly string[] => [...new Set(items)].toSorted();

function listed(items: readonly string[]): string {
  const sorted = distinct(items);
  const more = sorted.length > shownMax ? ` and ${sorted.length - shownMax} more` : '';
  return `${sorted.slice(0, shownMax).join(', ')}${more}`;
}

const literal = (items: readonly string[]): string =>
  `['${distinct(items).slice(0, shownMax).join("', '")}']`;
