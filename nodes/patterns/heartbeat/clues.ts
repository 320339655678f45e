/**
 * Finds clues about a node that suspected a live one. A clue is a sentence that explains a finding
 * from the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';
import { nsPerMs } from '../../../src/core/time.ts';

const suspicion = clueFinder({
  name: 'suspicion',
  reads: ['node-suspected', 'node-trusted'],
  *find(events, { type, summary, calls: [call], toNs }) {
    if (type !== 'suspects-live-node') return;
    const ofSuspectingNode = events.filter(
      ({ node, timeNs }) => node === call?.node && timeNs <= toNs,
    );
    const ofPeer = ofSuspectingNode.filter(({ peer }) => summary.includes(`suspected ${peer} `));
    const suspicions = only(ofPeer, 'node-suspected');
    const last = suspicions.at(-1);
    if (last === undefined) return;
    const { node, peer, timeNs } = last;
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
    const isLasting = ofPeer.at(-1) === last && toNs - timeNs > 1000 * nsPerMs;
    const lasting = isLasting ? ', and had not trusted it again since' : '';
    yield clue(
      `${node} began to suspect ${peers}${atOnce} ${offsetText(timeNs, toNs)}${again}${lasting}`,
      [last, `missed the heartbeats of ${peers}`],
    );
  },
});

export const heartbeatClues = [suspicion];
