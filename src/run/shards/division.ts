/**
 * Divides the work of a sweep among its shards. A bundle is work that must stay in one cluster.
 *
 * Shards do not communicate, so a bundle's owner may depend only on its name and on the plan. If
 * each shard dealt out the steps that it has seen, one more link in one of them would shift all
 * later steps, and some would run nowhere.
 */
import { createHash } from 'node:crypto';

/** The estimates for one bundle add up. */
export interface WorkEstimate {
  readonly bundle: string;
  readonly seconds: number;
}

/** The index of the shard that has the bundle, counted from 1. */
export type BundleOwner = (bundle: string) => number;

/**
 * Gives each bundle, the longest first, to the shard with the least work so far. `tiers` are dealt
 * in turn, the likeliest work first, so that work which never comes up does not unbalance the rest.
 * A bundle that is in no tier is assigned by a hash of its name.
 */
export function divideWork(
  tiers: readonly (readonly WorkEstimate[])[],
  shards: number,
): BundleOwner {
  const owners = new Map<string, number>();
  const loads = Array.from({ length: shards }, () => 0);
  for (const { bundle, seconds } of tiers.flatMap(longestFirst)) {
    if (owners.has(bundle)) continue;
    const lightest = loads.reduce((best, load, index) => (load < loads[best]! ? index : best), 0);
    loads[lightest]! += seconds;
    owners.set(bundle, lightest + 1);
  }
  return (bundle) => owners.get(bundle) ?? (hashOf(bundle) % shards) + 1;
}

function longestFirst(estimates: readonly WorkEstimate[]): WorkEstimate[] {
  const byBundle = Map.groupBy(estimates, ({ bundle }) => bundle);
  return Array.from(byBundle, ([bundle, parts]) => ({
    bundle,
    seconds: parts.reduce((sum, { seconds }) => sum + seconds, 0),
  })).toSorted((a, b) => b.seconds - a.seconds);
}

const hashOf = (name: string): number => createHash('sha256').update(name).digest().readUInt32BE();
