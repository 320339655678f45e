/**
 * Every anomaly by its name, with its meaning and the anomalies that it implies: a level that
 * forbids an anomaly forbids all that imply it. Names are those of Adya (*Weak Consistency*, MIT
 * 1999) and of Elle (VLDB 2020).
 *
 * A cycle's name tells how many anti-dependencies (rw) it has, and its suffix what else it needs:
 * nothing, the order of one client's transactions, or real time. A cycle that exists without the
 * order of a client also counts as one that uses it.
 */

/** Names of cycles, the most severe first. */
export const cycleNames = ['G0', 'G1c', 'G-single-item', 'G-nonadjacent-item', 'G2-item'] as const;
export const variants = ['', '-process', '-realtime'] as const;
export type CycleName = `${(typeof cycleNames)[number]}${(typeof variants)[number]}`;

/** The anomalies that are not cycles; the most severe first. */
export const simpleMeanings = {
  'duplicate-elements': 'a read shows an element twice',
  'cyclic-versions': 'the version order of a key has a cycle',
  'incompatible-order': 'two reads show the elements of a key in incompatible orders',
  'thin-air-read': 'a read shows a value that was never written',
  'dirty-update': 'a write builds on an aborted write',
  G1a: 'a read shows an aborted write',
  G1b: 'a read shows an intermediate write of a transaction',
  'future-read': 'a transaction read its own later write',
  'own-write-unseen': 'a transaction did not see its own write',
  internal: 'a transaction contradicts its own earlier reads or writes',
  'lost-update': 'two transactions read the same version and overwrote it',
} as const;
export type SimpleAnomalyName = keyof typeof simpleMeanings;

export type AnomalyName = SimpleAnomalyName | CycleName;

export const cycleTitles: Readonly<Record<(typeof cycleNames)[number], string>> = {
  G0: 'write cycle',
  G1c: 'circular information flow',
  'G-single-item': 'read skew',
  'G-nonadjacent-item': 'incompatible snapshots',
  'G2-item': 'write skew',
};

export const cycleMeanings: Readonly<Record<(typeof cycleNames)[number], string>> = {
  G0: 'writes overwrite one another in a cycle',
  G1c: 'information flows in a cycle',
  'G-single-item': 'a transaction missed a write that it must have seen (read skew)',
  'G-nonadjacent-item': 'no snapshots explain what was read',
  'G2-item': 'transactions each missed what another wrote (write skew)',
};

/** The anomalies that each anomaly implies, including the classes that levels forbid. */
const implied: Readonly<Record<string, readonly string[]>> = {
  G0: ['G1c'],
  G1a: ['G1'],
  G1b: ['G1'],
  G1c: ['G1'],
  'G-single-item': ['G-single', 'G-nonadjacent-item'],
  'G-single': ['G-nonadjacent', 'G-SIb'],
  'G-SIb': ['G-SI'],
  'G-nonadjacent-item': ['G-nonadjacent', 'G2-item'],
  'G-nonadjacent': ['G2'],
  'G2-item': ['G2'],
  'thin-air-read': ['G1a'],
  'incompatible-order': ['G1a'],
  'dirty-update': ['G1a'],
  'future-read': ['G1c'],
  'own-write-unseen': ['internal'],
  'lost-update': ['write-skew', 'G2-item'],
  'write-skew': ['G2'],
};

/** The anomalies with everything that they imply, directly or not, in every variant. */
export function closureOf(anomalies: Iterable<string>): ReadonlySet<string> {
  const all = new Set<string>();
  const pending = [...anomalies];
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    if (all.has(name)) continue;
    all.add(name);
    const [base, suffix] = splitVariant(name);
    pending.push(...(implied[base] ?? []).map((each) => each + suffix));
    if (suffix === '') pending.push(`${base}-process`);
    if (suffix === '-process') pending.push(`${base}-realtime`);
  }
  return all;
}

function splitVariant(name: string): [base: string, suffix: string] {
  const suffix = variants.find((each) => each !== '' && name.endsWith(each)) ?? '';
  return [name.slice(0, name.length - suffix.length), suffix];
}
