/**
 * What a recorded fault means, by the name of its nemesis. Checkers, stories and reports read these
 * traits instead of listing names. They cannot import `nemeses/`, which injects the faults, and a
 * history may name a nemesis that is custom or no longer exists. Such a nemesis has no traits.
 */
import type { ExcusingCause } from './excuses.ts';

export interface NemesisTraits {
  /** Its name at the start of a sentence. Defaults to the words of its name. */
  readonly title?: string;
  /** The kind of bug that it exposes, which is part of fingerprints. Defaults to its name. */
  readonly exposes?: (typeof faultFamilies)[number];
  /**
   * `kept`: a node loses only what it had not written. `changed`: files change once, when the fault
   * hits. `failing`: calls fail or hang until it is healed.
   */
  readonly disk?: 'kept' | 'changed' | 'failing';
  /** Its row in the table of excuses, which says how a node that it hits may crash. */
  readonly excuse?: ExcusingCause;
  /**
   * Why a correct node may forget something. `damage`: one that starts meanwhile may have lost
   * data. `write-errors`: writes may fail. `leaving`: it may reset itself as it leaves the cluster.
   */
  readonly discontinuity?: 'damage' | 'write-errors' | 'leaving';
  /** The fault is a crash, and healing restarts its nodes. */
  readonly isCrash?: true;
  readonly restartsNoNode?: true;
  /** It does not excuse a missing heartbeat. */
  readonly keepsHeartbeats?: true;
}

/** The most specific first: a failed call is followed by a power loss, and not the reverse. */
export const faultFamilies = [
  'failed-read',
  'failed-write',
  'damaged-disk',
  'hung-disk',
  'power-loss',
  'kill',
  'restart',
  'partition',
  'pause',
  'bad-link',
] as const;

const badLink = { exposes: 'bad-link', restartsNoNode: true } as const;
const badWrite = {
  exposes: 'failed-write',
  disk: 'failing',
  discontinuity: 'write-errors',
} as const;

const builtIn = {
  partition: { restartsNoNode: true },
  kill: { isCrash: true, disk: 'kept' },
  pause: { restartsNoNode: true },
  succession: { exposes: 'kill' },
  membership: { discontinuity: 'leaving' },
  'member-change': { title: 'Change of members', excuse: 'removal' },
  upgrade: { disk: 'kept' },
  restart: { disk: 'kept' },
  'slow-link': badLink,
  'narrow-link': badLink,
  'flaky-link': { ...badLink, title: 'Connections break' },
  'lost-reply': { ...badLink, title: 'Requests arrive, but replies are lost' },
  'power-loss': { isCrash: true, disk: 'changed' },
  clock: { title: 'Clock skew', keepsHeartbeats: true },
  'slow-disk': { restartsNoNode: true, keepsHeartbeats: true },
  'disk-damage': {
    exposes: 'damaged-disk',
    disk: 'changed',
    excuse: 'damage',
    discontinuity: 'damage',
  },
  'disk-error': { ...badWrite, excuse: 'io-error' },
  'disk-full': { ...badWrite, excuse: 'full-disk' },
  vanish: { exposes: 'kill' },
  'late-message': { exposes: 'bad-link' },
  failpoint: { discontinuity: 'write-errors' },
  'error-reply': { restartsNoNode: true },
  'crash-point': { exposes: 'kill', isCrash: true, disk: 'changed' },
  'unresolved-name': { title: 'DNS failure' },
  'failed-call': { ...badWrite, title: 'I/O error', excuse: 'io-error' },
  'hung-call': {
    title: 'Stalled I/O',
    exposes: 'hung-disk',
    disk: 'failing',
    excuse: 'hung-disk',
  },
} satisfies Record<string, NemesisTraits>;

const traitsByName = new Map<string, NemesisTraits>(Object.entries(builtIn));

export const nemesisTraitsOf = (name: string): NemesisTraits => traitsByName.get(name) ?? {};

export const nemesesWith = (matches: (traits: NemesisTraits) => boolean): string[] =>
  [...traitsByName].filter(([, traits]) => matches(traits)).map(([name]) => name);
