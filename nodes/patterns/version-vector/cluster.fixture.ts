/**
 * Replicas of one key that clients read and write and that exchange their states, all in memory,
 * driven by a tape of numbers. Each state is kept with its expected values: a reference model
 * records every write with everything that its client had seen, without using vectors.
 */
import type { Value } from '../../../src/core/seams/system.ts';
import { type Siblings, versionVectors, type VersionVectors } from './version-vector.ts';

interface Replica {
  state: Siblings;
  /** The numbers of the writes that it has. */
  known: ReadonlySet<number>;
}

export interface Cluster {
  readonly replicas: readonly Replica[];
  /** The values that a replica with these writes must show. */
  expected(known: ReadonlySet<number>): readonly Value[];
}

const names = ['n1', 'n2', 'n3'];

/** The largest number on a tape. */
export const numberMax = 9 * 7 - 1;

/** Three replicas after all steps of the tape; `versions` may have a planted bug. */
export function clusterAfter(
  tape: readonly number[],
  versions: VersionVectors = versionVectors,
): Cluster {
  const replicas = names.map((): Replica => ({ state: versions.empty, known: new Set() }));
  const clients = names.map((): Replica => ({ state: versions.empty, known: new Set() }));
  /** For each write, what its client had seen, and null for a deletion. */
  const writes: { readonly seen: ReadonlySet<number>; readonly value: Value }[] = [];
  for (const number of tape) {
    const at = number % 3;
    const other = Math.floor(number / 3) % 3;
    const replica = replicas[at]!;
    const client = clients[other]!;
    const kind = Math.floor(number / 9);
    if (kind < 2) Object.assign(client, replica);
    else if (kind < 4) {
      const { state, known } = replicas[other]!;
      replica.state = versions.merge(replica.state, state);
      replica.known = replica.known.union(known);
    } else {
      const value = kind === 6 ? null : writes.length;
      const context = { node: names[at]!, seen: client.state.seen };
      replica.state = versions.write(replica.state, value, context);
      replica.known = new Set([...replica.known, ...client.known, writes.length]);
      writes.push({ seen: client.known, value });
    }
  }
  return {
    replicas,
    expected(known) {
      const replaced = [...known].reduce(
        (all, write) => all.union(writes[write]!.seen),
        new Set<number>(),
      );
      const shown = [...known.difference(replaced)].map((write) => writes[write]!.value);
      return shown.filter((value) => value !== null);
    },
  };
}
