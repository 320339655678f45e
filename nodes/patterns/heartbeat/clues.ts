/**
 * Finds clues about a node that suspected a live one. A clue is a sentence that explains a finding
 * from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `calls` are client operations, each with its function `f`. `only` filters
 * events by type. `lastAt(events, x)` is the last event at the node of `x`, up to the time of `x`.
 * `offsetText(a, b)` describes time `a` relative to `b`, as in "35 ms before". A clue's `[event,
 * text]` pairs are drawn in the report.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';
import { nsPerMs } from '../../../src/core/time.ts';

/**
 * When a live node was suspected: reports when the suspicion began, whether other peers were
 * suspected at the same moment, and whether it was a repeated or a lasting one.
 */
const suspicion = clueFinder({
  name: 'suspicion',
  reads: ['node-suspected', 'node-trusted'],
  *find(events, { type, summary, calls: [call], toNs }) {
    if (type !== 'suspects-live-node') return;
    const ofSuspectingNode = events.filter(
      ({ node, timeNs }) => node === call?.node && timeNs <= toNs,
    );
    // Only the finding's summary names the suspected peer.
    const ofPeer = ofSuspectingNode.filter(({ peer }) => summary.includes(`suspected ${peer} `));
    const suspicions = only(ofPeer, 'node-suspected');
    const last = suspicions.at(-1);
    if (last === undefined) return;
    const { node, peer, timeNs } = last;
    // All peers that the node suspected within the same millisecond.
    const peers = only(ofSuspectingNode, 'node-suspected')
      .filter((each) => Math.abs(each.timeNs - timeNs) < nsPerMs)
      .map((each) => each.peer)
      .toSorted()
      .join(' ');
    const trusted = lastAt(only(ofPeer, 'node-trusted'), last);
    const again = trusted
      ? `, ${offsetText(timeNs, trusted.timeNs)} a heartbeat had ended its last suspicion of ${peer} (${suspicions.length} so far)`
      : '';
    const atOnce = peers === peer ? '' : ' all at once';
    // The suspicion is the last event about the peer, and is more than a second old.
    const isLasting = ofPeer.at(-1) === last && toNs - timeNs > 1000 * nsPerMs;
    const lasting = isLasting ? ', and had not trusted it again since' : '';
    yield clue(
      `${node} began to suspect ${peers}${atOnce} ${offsetText(timeNs, toNs)}${again}${lasting}`,
      [last, `missed the heartbeats of ${peers}`],
    );
  },
});

export const heartbeatClues = [suspicion];
