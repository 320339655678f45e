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
    const refusalsInEvidence = only(evidence, 'own-key-refused');
    const [refusal] = refusalsInEvidence;
    if (refusal === undefined) return;
    // The owner's lease is the one that its node consulted last, up to the time of the refusal.
    const consultations = only(events, 'lease-consulted');
    const leaseName = lastAt(consultations, { node: refusal.node, timeNs: refusal.timeNs })?.lease;
    const earlierRenewals = only(events, 'lease-renewed').filter(
      ({ lease, timeNs }) => lease === leaseName && timeNs <= refusal.timeNs,
    );
    // Every node of the core traces each renewal. Take the first trace of the latest one.
    const latestRenewalId = earlierRenewals.at(-1)?.renewal;
    const lastRenewal = earlierRenewals.find(({ renewal }) => renewal === latestRenewalId);
    if (lastRenewal === undefined) return;
    const sentence = `The core had last renewed the lease of ${refusal.node} ${offsetText(lastRenewal.timeNs, refusal.timeNs)}, for ${lastRenewal.durationMs} ms`;
    // The report draws the renewal with this caption.
    const caption = `renewed the lease of ${refusal.node}`;
    yield clue(sentence, [lastRenewal, caption]);
  },
});

export const consistentCoreClues = [leaseOfOwner];
