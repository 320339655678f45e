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
import type { MemberBelief } from './member.ts';
import type { Membership } from './membership.ts';
import type { Partners } from './partners.ts';
import type { EntryUpdate, VersionedEntries } from './versioned-entries.ts';

/**
 * What a node knows of a member, and its newest version of that member's entries. A tuple keeps
 * digests short in large clusters.
 */
type DigestItem = readonly [
  node: NodeId,
  incarnation: number,
  state: MemberBelief['state'],
  version: number,
];

export type GossipMessage =
  | { readonly kind: 'digest'; readonly known: readonly DigestItem[] }
  | {
      readonly kind: 'news';
      readonly members: readonly MemberBelief[];
      readonly updates: readonly EntryUpdate[];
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
  /** This node's belief about each member: alive, suspect, dead or left. */
  readonly membership: Membership;
  /** The gossiped data. Each entry is written by one node, its owner, which numbers its writes. */
  readonly entries: VersionedEntries;
  readonly partners: Partners;
  /** Maximum entries of one owner in a message; the rest follow in later rounds. */
  readonly entriesMax: number;
  readonly send: (to: NodeId, message: GossipMessage) => void;
}

/** The sign of the sender's version of an owner's entries minus this node's version. */
const senderIsAhead = 1;
const senderIsBehind = -1;

export function gossipDissemination(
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
  const updatesFor = (lacks: readonly (readonly [NodeId, number])[]): readonly EntryUpdate[] =>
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
        // Send the updates of owners for which the sender is behind, and ask for the others.
        const differing = (sign: number) =>
          known.filter(([owner, , , version]) => (version - entries.versionOf(owner)) * sign > 0);
        send(from, {
          kind: 'news',
          // This node's beliefs about members, where they differ from the digest.
          members: known.flatMap(([member, incarnation, state]) => {
            const ownBelief = membership.of(member);
            return ownBelief.incarnation === incarnation && ownBelief.state === state
              ? []
              : [ownBelief];
          }),
          updates: updatesFor(
            differing(senderIsBehind).map(([owner, , , version]) => [owner, version]),
          ),
          lacks: differing(senderIsAhead).map(([owner]) => [owner, entries.versionOf(owner)]),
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
