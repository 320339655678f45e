/**
 * Finds clues about the state of the lease of an owner that refused work. A clue is a sentence that
 * explains a finding from the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';

/**
 * When an owner refused work on its own key: reports when the core (the nodes that run consensus)
 * had last renewed that owner's lease.
 */
const leaseOfOwner = clueFinder({
  name: 'lease-of-owner',
  reads: ['lease-renewed', 'lease-consulted'],
  *find(events, { evidence }) {
    const [refused] = only(evidence, 'own-key-refused');
    const leaseName = refused && lastAt(only(events, 'lease-consulted'), refused)?.lease;
    if (refused === undefined) return;
    const renewals = only(events, 'lease-renewed').filter(
      ({ lease, timeNs }) => lease === leaseName && timeNs <= refused.timeNs,
    );
    // Every node of the core traces each renewal. Take the first trace of the latest one.
    const last = renewals.find(({ renewal }) => renewal === renewals.at(-1)!.renewal);
    if (last !== undefined)
      yield clue(
        `The core had last renewed the lease of ${refused.node} ${offsetText(last.timeNs, refused.timeNs)}, for ${last.durationMs} ms`,
        [last, `renewed the lease of ${refused.node}`],
      );
  },
});

export const consistentCoreClues = [leaseOfOwner];
