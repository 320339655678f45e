/**
 * The isolation levels: what each forbids, and which weaker ones it implies (Adya 1999; Cerone,
 * Bernardi & Gotsman, CONCUR 2015; Bailis et al., VLDB 2013).
 *
 * An anomaly excludes the levels that forbid it or anything that it implies, and every level that
 * implies one of those. A level is *decided* if every anomaly that it forbids can be detected. Any
 * other level can be refuted, but is proved only by a stronger one.
 *
 * Anomalies have Adya's names (G0, G1, G2 and so on), which `anomalies.ts` explains.
 */
import { closureOf, variants } from './anomalies.ts';
import type { IsolationSummary } from '../../../src/core/findings/isolation.ts';

export interface Level {
  readonly forbids: readonly string[];
  readonly implies: readonly string[];
  readonly decided?: true;
}

export const levels: Readonly<Record<string, Level>> = {
  'read-uncommitted': {
    // A dirty read shows another transaction's write, never a value that none has written.
    forbids: ['G0', 'duplicate-elements', 'cyclic-versions', 'thin-air-read'],
    implies: [],
    decided: true,
  },
  'read-committed': { forbids: ['G1'], implies: ['read-uncommitted'], decided: true },
  'monotonic-atomic-view': { forbids: [], implies: ['read-committed'] },
  'monotonic-view': { forbids: ['G1', 'G-monotonic'], implies: ['read-committed'] },
  'monotonic-snapshot-read': { forbids: ['G1', 'G-MSR'], implies: ['read-committed'] },
  'cursor-stability': { forbids: ['G1', 'G-cursor', 'lost-update'], implies: ['read-committed'] },
  'read-atomic': {
    forbids: ['internal', 'G1a', 'future-read'],
    implies: ['monotonic-atomic-view'],
  },
  'update-atomic': { forbids: ['lost-update'], implies: ['read-atomic'] },
  'causal-cerone': { forbids: ['internal', 'G1a'], implies: ['read-atomic'] },
  prefix: { forbids: ['internal', 'G1a'], implies: ['causal-cerone'] },
  'parallel-snapshot-isolation': {
    forbids: ['internal', 'G1a'],
    implies: ['causal-cerone', 'update-atomic'],
  },
  'consistent-view': {
    forbids: ['G1', 'G-single'],
    implies: ['cursor-stability', 'monotonic-view'],
    decided: true,
  },
  'forward-consistent-view': { forbids: ['G1', 'G-SIb'], implies: ['consistent-view'] },
  'update-serializable': { forbids: [], implies: ['forward-consistent-view'] },
  'view-serializable': { forbids: [], implies: [] },
  'repeatable-read': {
    forbids: ['G1', 'G2-item', 'lost-update'],
    implies: ['cursor-stability', 'monotonic-atomic-view'],
    decided: true,
  },
  'snapshot-isolation': {
    forbids: ['internal', 'G1', 'G-SI', 'G-nonadjacent'],
    implies: [
      'forward-consistent-view',
      'monotonic-atomic-view',
      'monotonic-snapshot-read',
      'parallel-snapshot-isolation',
      'prefix',
    ],
    decided: true,
  },
  serializable: {
    forbids: ['internal', 'G1', 'G2', 'predicate-read-miss'],
    implies: ['repeatable-read', 'snapshot-isolation', 'view-serializable', 'update-serializable'],
    decided: true,
  },
  'strong-session-read-uncommitted': {
    forbids: ['G0-process'],
    implies: ['read-uncommitted'],
    decided: true,
  },
  'strong-session-read-committed': {
    forbids: ['G1-process'],
    implies: ['read-committed', 'strong-session-read-uncommitted'],
    decided: true,
  },
  'strong-session-snapshot-isolation': {
    forbids: ['internal', 'G1-process', 'G-nonadjacent-process'],
    implies: ['snapshot-isolation', 'strong-session-read-committed'],
    decided: true,
  },
  'strong-session-serializable': {
    forbids: ['internal', 'G1-process', 'G2-process'],
    implies: ['serializable', 'strong-session-snapshot-isolation'],
    decided: true,
  },
  'strong-read-uncommitted': {
    forbids: ['G0-realtime'],
    implies: ['strong-session-read-uncommitted'],
    decided: true,
  },
  'strong-read-committed': {
    forbids: ['G1-realtime'],
    implies: ['strong-session-read-committed', 'strong-read-uncommitted'],
    decided: true,
  },
  'strong-snapshot-isolation': {
    forbids: ['internal', 'G1-realtime', 'G-nonadjacent-realtime'],
    implies: ['strong-session-snapshot-isolation', 'strong-read-committed'],
    decided: true,
  },
  'strict-serializable': {
    forbids: ['G1', 'G1c-realtime', 'G2-realtime'],
    implies: ['strong-session-serializable', 'strong-snapshot-isolation'],
    decided: true,
  },
};

/** Other names, from Adya, Elle and common usage. */
const aliases: Readonly<Record<string, string>> = {
  'PL-1': 'read-uncommitted',
  'PL-2': 'read-committed',
  'PL-CS': 'cursor-stability',
  'PL-2L': 'monotonic-view',
  'PL-MSR': 'monotonic-snapshot-read',
  'PL-2+': 'consistent-view',
  'PL-FCV': 'forward-consistent-view',
  'PL-SI': 'snapshot-isolation',
  'PL-2.99': 'repeatable-read',
  'PL-3U': 'update-serializable',
  'PL-3': 'serializable',
  'PL-SS': 'strict-serializable',
  'conflict-serializable': 'serializable',
  '1SR': 'view-serializable',
  ROLA: 'update-atomic',
  'session-serializable': 'strong-session-serializable',
  'strong-session-PL-1': 'strong-session-read-uncommitted',
  'strong-session-PL-2': 'strong-session-read-committed',
  'strong-PL-1': 'strong-read-uncommitted',
  'strong-PL-2': 'strong-read-committed',
  'strong-serializable': 'strict-serializable',
};

/** The levels that a history can be proved to satisfy. */
export const decidedLevels = Object.keys(levels).filter((name) => levels[name]!.decided === true);

/** Resolves aliases. It accepts any letter case, and the leading colon of a Clojure keyword. */
export function levelNamed(name: string): string {
  const plain = name.replace(/^:/, '').toLowerCase();
  return Object.entries(aliases).find(([alias]) => alias.toLowerCase() === plain)?.[1] ?? plain;
}

export const implies = (level: string, other: string): boolean =>
  level === other || weakerThan(level).includes(other);

/** Returns the levels that these anomalies rule out. */
export function excludedBy(anomalies: Iterable<string>): ReadonlySet<string> {
  const present = closureOf(anomalies);
  const excluded = new Set<string>();
  const isExcluded = (name: string): boolean =>
    excluded.has(name) ||
    levels[name]!.forbids.some((each) => present.has(each)) ||
    levels[name]!.implies.some(isExcluded);
  for (const name of Object.keys(levels)) if (isExcluded(name)) excluded.add(name);
  return excluded;
}

/**
 * Whether a level depends on the order of versions beyond its existence. Levels that forbid no
 * anti-dependencies hold in any order without a dependency cycle.
 */
export const dependsOnVersionOrder = (name: string): boolean =>
  [name, ...weakerThan(name)].some((each) => levels[each]!.forbids.some(hasAntiDependency));

/** The cycles with an anti-dependency are G2 and those named `G-…`, such as G-single. */
const hasAntiDependency = (anomaly: string) => /^G2|^G-/.test(anomaly);

/**
 * The order that a level respects besides data dependencies, as an index into `variants`: 0 for
 * none, 1 for each client's order, 2 for real time. The suffixes of its anomalies tell which.
 */
export const variantOf = (name: string): number =>
  Math.max(
    ...levels[name]!.forbids.map((anomaly) =>
      variants.findLastIndex((each) => anomaly.endsWith(each)),
    ),
  );

/** Splits the excluded levels into the weakest ones (`not`) and the rest (`alsoNot`). */
export function summaryOf(anomalyTypes: readonly string[]): IsolationSummary {
  const excluded = excludedBy(anomalyTypes);
  const isWeakest = (name: string) => !weakerThan(name).some((each) => excluded.has(each));
  const all = [...excluded];
  return {
    anomalyTypes,
    not: all.filter(isWeakest),
    alsoNot: all.filter((name) => !isWeakest(name)),
  };
}

/** All levels that this one implies, directly or not. The list may have duplicates. */
const weakerThan = (name: string): string[] => {
  const { implies } = levels[name]!;
  return [...implies, ...implies.flatMap(weakerThan)];
};
