/**
 * A mix is a storm of a few chosen faults. They repeat densely, under a load of a chosen shape. A
 * search draws mixes (ADR 54), and its commands name them in these two options.
 */

export const sweepMix = 'sweep.mix';
export const sweepMixLoad = 'sweep.mix-load';

export const stormId = 'storm:all';

export const mixCrashes = ['kill', 'power-loss'] as const;

/** Narrow links of the clients, whose responses then pile up in the servers. */
export const slowReaders = { word: 'slow-readers', family: 'narrow-link' } as const;

/** The faults that last. A mix may also have the system's one-shot actions. */
export const mixFaults = [
  'partition',
  'pause',
  'slow-disk',
  'clock',
  'slow-link',
  'flaky-link',
] as const;

export const loadShapes = ['idle', 'surge', slowReaders.word] as const;

export interface StormMix {
  readonly faults: readonly string[];
  /** Words of `loadShapes` and of `callShapesOf`. */
  readonly load: readonly string[];
}

/** `calls` begin with the workload's main write, without which no round of a storm would begin. */
export const callShapesOf = (calls: readonly string[] = []): string[] => [
  ...calls.map((call) => `mostly-${call}`),
  ...calls.slice(1).map((call) => `no-${call}`),
];

const rareShare = 0.1;

/** The share of a call's operations that the load keeps. */
export function shareOfCall({ load }: StormMix, call: string): number {
  if (load.includes(`no-${call}`)) return 0;
  const favoured = load.filter((word) => word.startsWith('mostly-'));
  return favoured.length === 0 || favoured.includes(`mostly-${call}`) ? 1 : rareShare;
}

export function mixOf(options: Readonly<Record<string, string>> = {}): StormMix | undefined {
  const faults = options[sweepMix]?.split(',');
  return faults && { faults, load: options[sweepMixLoad]?.split(',') ?? [] };
}
