/**
 * The power fails while no client is working. Under load, the sync of each write also covers those
 * before it, and so hides a store that leaves its last writes unsynced.
 */
import { defineStep } from '../../define-step.ts';
import { finishWrites } from '../node-faults.ts';
import { crashRole, wholeRoleCrash } from './whole-role.ts';

/**
 * A long pause leaves time for work that a store does when it is idle. The store has no such work
 * if its last write triggered a checkpoint, so there are two long pauses.
 */
const quietSeconds = [0.05, 1.5, 1.5];

export const quietPowerLoss = defineStep({
  ...wholeRoleCrash,
  name: 'quiet-power-loss',
  manual: {
    what: 'The clients stop, so that no later sync covers their last write. The power fails at once, and in two further rounds after an idle period',
  },
  condition: 'the power fails while no write is open',
  faults: [{ family: 'power-loss', target: 'all' }],
  async run({ until, controls, role }) {
    for (const [index, seconds] of quietSeconds.entries()) {
      if (index > 0 && !(await controls.host.checkpoint('audit'))) return;
      await finishWrites(controls);
      await until.elapsed(seconds);
      if (!controls.traffic.hasOpenWrites)
        controls.observe(`the clients had paused for ${seconds} s`);
      await crashRole(controls, role, 'power-loss');
    }
  },
});
