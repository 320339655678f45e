/**
 * Versioned entries: every node's writes, as far as this node has received them.
 *
 * Each entry has one owner, the only node that writes it. The owner numbers all its writes, and an
 * entry has the number of its last write. So one number per owner describes everything that a node
 * has, and two nodes find out what either lacks by comparing these numbers.
 *
 * That is correct only while nothing below the number is missing. So an update includes the number
 * from which it is complete, and contains the oldest entries first if it cannot hold all of them:
 *   n1 asks for what n3 has written after 5, and restarts; it has no entries of n3 any more;
 *   the delayed reply arrives, with the writes 6 to 9. If n1 applied them, it would claim to have
 *     all of n3's writes up to 9, and never ask for 1 to 5.
 * Source: Scuttlebutt (van Renesse et al. 2008).
 */
import type { NodeId } from '../../../src/core/model/ids.ts';

export interface GossipEntry {
  readonly key: string;
  /** The number of the owner's write. */
  readonly version: number;
  /** Any JSON value. */
  readonly value: unknown;
}

/** The owner's entries that are newer than `since`, oldest first. */
export interface EntryUpdate {
  readonly owner: NodeId;
  readonly since: number;
  readonly entries: readonly GossipEntry[];
}

export interface VersionedEntries {
  /** The owner's newest write that this node has; 0 for none. */
  versionOf(owner: NodeId): number;
  entryOf(owner: NodeId, key: string): GossipEntry | undefined;
  /** The entries of all owners with this key. */
  withKey(key: string): readonly GossipEntry[];
  updateSince(owner: NodeId, since: number, entriesMax: number): EntryUpdate;
  apply(update: EntryUpdate): void;
}

export type MakeVersionedEntries = typeof versionedEntries;

export const versionedEntries = (): VersionedEntries =>
  entriesBy((entry, known) => entry.version > (known?.version ?? 0));

/** Entries with this rule for whether a received entry replaces the stored one. */
export function entriesBy(
  replaces: (entry: GossipEntry, known: GossipEntry | undefined) => boolean,
): VersionedEntries {
  const owners = new Map<NodeId, { version: number; readonly entries: Map<string, GossipEntry> }>();
  const versionOf = (owner: NodeId): number => owners.get(owner)?.version ?? 0;
  return {
    versionOf,
    entryOf: (owner, key) => owners.get(owner)?.entries.get(key),
    withKey: (key) => [...owners.values()].flatMap(({ entries }) => entries.get(key) ?? []),
    updateSince(owner, since, entriesMax) {
      const newer = [...(owners.get(owner)?.entries.values() ?? [])]
        .filter(({ version }) => version > since)
        .toSorted((a, b) => a.version - b.version);
      return { owner, since, entries: newer.slice(0, entriesMax) };
    },
    apply({ owner, since, entries }) {
      if (since > versionOf(owner)) return;
      const known = owners.get(owner) ?? { version: 0, entries: new Map<string, GossipEntry>() };
      owners.set(owner, known);
      for (const entry of entries)
        if (replaces(entry, known.entries.get(entry.key))) {
          known.entries.set(entry.key, entry);
          known.version = Math.max(known.version, entry.version);
        }
    },
  };
}
