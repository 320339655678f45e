/**
 * A long surge without a restart, and then a kill. It gets to compactions and snapshots that the
 * other steps are too short for, and shows the sweep how often the load reaches their points.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { defineStep } from '../../define-step.ts';
import { LongSurge, surgeTowardsCrash } from '../../surges.ts';
import { bundleOfOrigin } from '../points/budgets.ts';
import { crashRole, wholeRoleCrash } from './whole-role.ts';

/** It lasts longer than the minimum while a call that was seen earlier has not recurred. */
const surgeSeconds = {
  first: { min: 2, max: 2 },
  reduced: { min: 6, max: 15 },
  all: { min: 30, max: 60 },
};

export const surgeAndKill = defineStep({
  ...wholeRoleCrash,
  name: 'surge+kill',
  manual: {
    what: 'A surge of 6 to 15 seconds triggers compactions that other steps are too short for, and then the nodes are killed. It has 1,000 operations a second, or 300 once the declared events have recurred',
  },
  condition: 'the nodes are killed after a long surge',
  faults: [{ family: 'kill', target: 'all' }],
  // It shows how often the load reaches its points.
  bundle: bundleOfOrigin('load'),
  seconds: 17,
  async run({ controls, role }) {
    const { min, max } = surgeSeconds[controls.environment.depth];
    const surge = new LongSurge(controls, { seeksEvents: true });
    for (let seconds = 1; seconds <= max && !controls.mustStop(); seconds++) {
      await surge.run(1);
      const wantsMore = await controls.host.points?.noteSurge(1);
      if (seconds >= min && !wantsMore) break;
    }
    // A simulated surge has not slowed down.
    if (controls.environment.isRealTime) await surgeTowardsCrash(controls);
    const writes = controls.traffic.writes - controls.record.writesBefore;
    controls.observe(`the surge had ${counted(writes, 'write')}`);
    await crashRole(controls, role, 'kill');
  },
});
