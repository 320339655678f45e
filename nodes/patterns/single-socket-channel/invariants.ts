/** The guarantees of a channel: one connection to each peer, on which messages keep their order. */
import {
  eventInvariant,
  held,
  type InvariantResult,
  vacuous,
  violated,
} from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

const connectionEvents = ['started', 'peer-connected', 'peer-disconnected'] as const;

export const oneConnectionToEachPeer = eventInvariant<(typeof connectionEvents)[number]>({
  name: 'one-connection-to-each-peer',
  description: 'no node has two connections open to the same peer',
  reads: connectionEvents,
  provedByItsEvents: true,
  begin() {
    const nodes = new Set<string>();
    /** The open connections, by `node→peer`. */
    const open = new Map<string, Traced<'peer-connected'>>();
    let opened = 0;
    return {
      onEvent(event) {
        const { node } = event;
        if (event.event === 'started') {
          nodes.add(node);
          // A process that exits closes its connections.
          for (const [pair, { node: from }] of open) if (from === node) open.delete(pair);
          return undefined;
        }
        const pair = `${node}→${event.peer}`;
        const other = open.get(pair);
        if (event.event === 'peer-disconnected') open.delete(pair);
        else if (other === undefined) {
          open.set(pair, event);
          opened++;
        } else
          return violated(`${node} had two connections to ${event.peer} open at once`, [
            other,
            event,
          ]);
      },
      atEnd: () => finalJudgement(opened, nodes.size, 'connections to peers, never two at once'),
    };
  },
});

const orderEvents = ['started', 'append-received'] as const;

/**
 * An append is a leader's numbered message with log entries. `previous` is the number of the one
 * received before, or 0 for the first of a generation or after the receiver's restart.
 */
export const appendsArriveInOrder = eventInvariant<(typeof orderEvents)[number]>({
  name: 'appends-arrive-in-order',
  description: "within a generation a leader's appends arrive without gap, swap or repeat",
  reads: orderEvents,
  provedByItsEvents: true,
  begin() {
    const nodes = new Set<string>();
    let streams = 0;
    return {
      onEvent(event) {
        nodes.add(event.node);
        if (event.event === 'started') return undefined;
        const { node, peer, generation, append, previous } = event;
        if (previous > 0 && append !== previous + 1)
          return violated(
            `${node} received append ${append} of ${peer} after ${previous}, in generation ${generation}`,
            [event],
          );
        streams++;
      },
      atEnd: () => finalJudgement(streams, nodes.size, 'streams of appends, all in order'),
    };
  },
});

/** Passes if any case was seen, or if the cluster has a single node and so can have none. */
function finalJudgement(count: number, nodes: number, description: string): InvariantResult {
  if (count > 0) return held(`${count} ${description}`);
  return nodes === 1 ? held('a single node has no peers', 0) : vacuous('no peers were connected');
}
