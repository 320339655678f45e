/** The guarantees of gossip, checked on the nodes' traces. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

const entryEvents = ['started', 'entry-known'] as const;

/**
 * A restarted node has lost the other nodes' entries and receives them again from the beginning.
 * Its own entries are on its disk.
 */
export const versionsNeverGoBack = eventInvariant<(typeof entryEvents)[number]>({
  name: 'versions-never-go-back',
  description: 'no node replaces an entry by an older one, or forgets its own writes',
  reads: entryEvents,
  provedByItsEvents: true,
  begin() {
    const known = new KnownEntries();
    let starts = 0;
    let count = 0;
    return {
      onEvent(event) {
        if (event.event === 'started') {
          starts++;
          known.restarted(event.node);
          return undefined;
        }
        const before = known.note(event);
        count++;
        if (before !== undefined && event.version < before.version)
          return violated(
            `${event.node} had write ${before.version} of ${event.owner} to ${event.key}, and replaced it by write ${event.version}`,
            [before, event],
          );
      },
      atEnd() {
        // Clients may have queried only the members.
        if (starts + count === 0) return vacuous('no node gossiped its entries');
        return held(`${count} entries were learned, none replaced a newer one`, count);
      },
    };
  },
});

/**
 * A digest is the summary with which a node starts an exchange, and the fan-out is how many it may
 * send in a round. Other messages are replies, so they are not counted.
 */
export const fanOutKept = eventInvariant<'gossip-round'>({
  name: 'fan-out-kept',
  description: 'no node sends its digest to more others in a round than its fan-out',
  reads: ['gossip-round'],
  provedByItsEvents: true,
  begin() {
    let rounds = 0;
    return {
      onEvent(event) {
        const { node, digests, fanOut } = event;
        if (digests > fanOut)
          return violated(
            `${node} sent its digest to ${digests} others in one round; its fan-out is ${fanOut}`,
            [event],
          );
        rounds++;
      },
      atEnd: () =>
        rounds === 0 ? vacuous('no node gossiped') : held(`${rounds} rounds within the fan-out`),
    };
  },
});

const roundEvents = ['started', 'entry-known', 'gossip-round'] as const;

/** Rounds allowed for reconnecting, which takes up to a second after a fault ends. */
const roundsToReconnect = 10;
/** Rounds allowed for each doubling of the number of nodes that have an entry. */
const roundsForEachDoubling = 3;

/** Rounds after healing in which every entry that any node has must reach all nodes. */
export const roundsToAgree = (nodes: number): number =>
  roundsToReconnect + roundsForEachDoubling * Math.ceil(Math.log2(nodes));

/**
 * Only entries that existed when recovery began are checked; later ones have more time. Rounds are
 * counted on the slowest node, because the others depend on its messages.
 */
export const newsReachAll = eventInvariant<(typeof roundEvents)[number]>({
  name: 'news-reach-all',
  description:
    'what any node knows when all faults are healed, all know a few rounds later; the rounds grow with the logarithm of their number',
  reads: roundEvents,
  begin(run) {
    const healedNs = run.healedNs() ?? Infinity;
    const known = new KnownEntries();
    /** By node, the rounds that it has completed since the healing or its last start. */
    const rounds = new Map<NodeId, number>();
    /** The entries that all nodes must learn. Undefined until the faults are healed. */
    let expected: readonly Traced<'entry-known'>[] | undefined;
    return {
      onEvent(event) {
        if (event.timeNs >= healedNs) expected ??= known.newest();
        if (event.event === 'entry-known') known.note(event);
        else if (event.event === 'started') {
          known.restarted(event.node);
          rounds.set(event.node, 0);
        } else if (expected !== undefined) {
          rounds.set(event.node, rounds.get(event.node)! + 1);
          const slowestRounds = Math.min(...rounds.values());
          if (slowestRounds < roundsToAgree(rounds.size)) return undefined;
          for (const node of rounds.keys()) {
            const missing = expected.find((each) => !known.has(node, each));
            if (missing !== undefined)
              return violated(
                `${node} did not know write ${missing.version} of ${missing.owner} ${slowestRounds} rounds after all faults were healed`,
                [missing, event],
              );
          }
          return held(`all nodes knew in ${slowestRounds} rounds what any had known`);
        }
      },
      atEnd: () =>
        rounds.size === 0
          ? vacuous('no node gossiped')
          : held('the run ended before its nodes had had enough rounds after healing', 0),
    };
  },
});

/** Which node has which entries, up to the current position in the trace. */
class KnownEntries {
  readonly #byNode = new Map<NodeId, Map<string, Traced<'entry-known'>>>();

  /** Records that the node has this version. Returns the event of its previous version, if any. */
  note(event: Traced<'entry-known'>): Traced<'entry-known'> | undefined {
    const entries = this.#byNode.get(event.node) ?? new Map<string, Traced<'entry-known'>>();
    this.#byNode.set(event.node, entries);
    const name = entryIdOf(event);
    const before = entries.get(name);
    entries.set(name, event);
    return before;
  }

  /** Forgets the entries of other owners, which the node had in memory only. */
  restarted(node: NodeId): void {
    const entries = this.#byNode.get(node);
    for (const [name, { owner }] of entries ?? []) if (owner !== node) entries!.delete(name);
  }

  has(node: NodeId, event: Traced<'entry-known'>): boolean {
    return (this.#byNode.get(node)?.get(entryIdOf(event))?.version ?? 0) >= event.version;
  }

  /** Each entry, as traced by the node with the newest version. */
  newest(): readonly Traced<'entry-known'>[] {
    const newest = new Map<string, Traced<'entry-known'>>();
    for (const entries of this.#byNode.values())
      for (const [name, event] of entries)
        if (event.version > (newest.get(name)?.version ?? 0)) newest.set(name, event);
    return [...newest.values()];
  }
}

const entryIdOf = ({ owner, key }: Traced<'entry-known'>): string => JSON.stringify([owner, key]);
