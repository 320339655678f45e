/**
 * Every node restarts with one flipped bit in its data. It may refuse to run, and then gets the bit
 * back. It must neither serve the damaged record nor drop the records after it. With one damaged
 * node, the others would cover up for it.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { defineStep } from '../../define-step.ts';
import { startDamaged } from '../damage/start-damaged.ts';
import { follows } from './declared.ts';
import { patternsOfFamily } from './families.ts';
import { inRounds } from './rounds.ts';

/** Most bits are in a record's body, and few in the headers that recovery treats specially. */
const roundsMax = 12;

export const flippedBit = defineStep({
  name: 'flipped-bit',
  manual: {
    table: 'patterns',
    patterns: ['write-ahead-log', 'segmented-log', 'gossip-dissemination'],
    what: 'All nodes restart with a flipped bit in their data, up to 12 times. They may refuse to run until dsp flips it back',
    finds: 'checksums are missing; damage is mistaken for a torn write',
  },
  target: 'all',
  group: 'disks',
  condition: 'the nodes are started on damaged files',
  faults: [
    { family: 'disk-damage', target: 'all' },
    { family: 'kill', target: 'all' },
  ],
  appliesTo: (role, run) => follows(role, run, patternsOfFamily['disk-damage']),
  async run({ cluster, controls, role }) {
    const { order, scope } = await controls.membersOf(role);
    let flipped = 0;
    await inRounds(controls, roundsMax, async () => {
      // A node that has synced nothing cannot be damaged, which does not spoil the round.
      const damage = await startDamaged(controls, { target: 'all', ...scope, order });
      flipped += damage.length;
      for (const node of order) controls.record.crashed.add(node);
      // The nodes may refuse to run.
      const wanted = controls.traffic.writes + 10;
      await controls.load.work(
        controls.timings.outageSeconds(role),
        () => controls.traffic.writes >= wanted,
      );
      await cluster.heal('disk-damage');
    });
    if (flipped === 0) return controls.notReached('no node had synced any data');
    controls.observe(`a node was started with a flipped bit ${counted(flipped, 'time')}`);
  },
});
