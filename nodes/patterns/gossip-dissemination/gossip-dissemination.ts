/**
 * Gossip Dissemination: each round, a node compares its entries with those of a few random others,
 * and both receive what they lack. An update reaches all nodes in O(log n) rounds, and the load is
 * the same on every node.
 *
 *   n1 ── digest: what I know, in numbers ───────────────► n4
 *   n1 ◄─ news: what you lack; and what I lack myself ──── n4
 *   n1 ── news: what you reported as missing ────────────► n4
 *
 * Only pulling or only pushing would also work, but more slowly: pushing is fast while few nodes
 * have an update, pulling once most do (Demers et al. 1987). Members that are considered dead are
 * partners too. Otherwise the two halves of a partitioned cluster would never reconnect.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env } from '../../sdk/env.ts';
import type { Member } from './member.ts';
import type { Membership } from './membership.ts';
import type { Partners } from './partners.ts';
import type { Update, VersionedEntries } from './versioned-entries.ts';

/**
 * What a node knows of a member, and its newest version of that member's entries. A tuple keeps
 * digests short in large clusters.
 */
type DigestItem = readonly [
  node: NodeId,
  incarnation: number,
  state: Member['state'],
  version: number,
];

export type GossipMessage =
  | { readonly kind: 'digest'; readonly known: readonly DigestItem[] }
  | {
      readonly kind: 'news';
      readonly members: readonly Member[];
      readonly updates: readonly Update[];
      /**
       * For each owner whose entries the sender lacks, the newest version that it has. Empty in the
       * last message.
       */
      readonly lacks: readonly (readonly [owner: NodeId, since: number])[];
    };

export interface Gossip {
  nextRound(): void;
  receive(from: NodeId, message: GossipMessage): void;
}

export interface GossipOptions {
  readonly membership: Membership;
  readonly entries: VersionedEntries;
  readonly partners: Partners;
  /** Maximum entries of one owner in a message; the rest follow in later rounds. */
  readonly entriesMax: number;
  readonly send: (to: NodeId, message: GossipMessage) => void;
}

export function gossip(
  { node }: Pick<Env, 'node'>,
  { membership, entries, partners, entriesMax, send }: GossipOptions,
): Gossip {
  const digest = (): readonly DigestItem[] =>
    membership.members.map((each) => [
      each.node,
      each.incarnation,
      each.state,
      entries.versionOf(each.node),
    ]);
  const updatesFor = (lacks: readonly (readonly [NodeId, number])[]): readonly Update[] =>
    lacks.map(([owner, since]) => entries.updateSince(owner, since, entriesMax));

  return {
    nextRound() {
      const others = membership.members
        .filter((each) => each.node !== node && each.state !== 'left')
        .map((each) => each.node);
      const known = digest();
      for (const partner of partners.choose(others)) send(partner, { kind: 'digest', known });
    },
    receive(from, message) {
      if (message.kind === 'digest') {
        const { known } = message;
        for (const [member, incarnation, state] of known)
          membership.receive({ node: member, incarnation, state });
        // The owners for which the sender is ahead (sign 1) or behind (sign -1).
        const differing = (sign: number) =>
          known.filter(([owner, , , version]) => (version - entries.versionOf(owner)) * sign > 0);
        send(from, {
          kind: 'news',
          members: known.flatMap(([member, incarnation, state]) => {
            const ownBelief = membership.of(member);
            return ownBelief.incarnation === incarnation && ownBelief.state === state
              ? []
              : [ownBelief];
          }),
          updates: updatesFor(differing(-1).map(([owner, , , version]) => [owner, version])),
          lacks: differing(1).map(([owner]) => [owner, entries.versionOf(owner)]),
        });
      } else {
        const { members, updates, lacks } = message;
        partners.receive(from);
        for (const each of members) membership.receive(each);
        for (const update of updates) entries.apply(update);
        if (lacks.length > 0)
          send(from, { kind: 'news', members: [], updates: updatesFor(lacks), lacks: [] });
      }
    },
  };
}
