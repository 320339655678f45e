/**
 * A leader is cut off, and returns while its clients still wait for their writes. Its successor has
 * used the same positions of the log, so a response that goes by position alone is another write's.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { Unreached } from '../../unreached.ts';
import { electionScenario } from '../elections/election-scenario.ts';
import { bothOf } from '../elections/stage.ts';

/** The other clients stay free for the new leader. */
const writesWanted = 4;

export const waitingWrites = electionScenario({
  name: 'waiting-writes',
  group: 'deposed',
  patterns: ['request-waiting-list'],
  condition: 'a leader learns of its successor while its clients wait for writes',
  attemptsMax: 4,
  async play(stage) {
    const { controls, first, majority, minority, load } = stage;
    await stage.connect([minority, majority]);
    const window = controls.traffic.fromNow();
    const replace = async (): Promise<number> => {
      await stage.elected(majority, first);
      const open = controls.traffic.openWritesAt(first.node, window);
      await stage.heal();
      // The new leader needs entries at the positions of the waiting writes.
      controls.driver.isHeld = false;
      return open;
    };
    const [, waiting] = await bothOf(load.write(first.node, writesWanted), replace());
    if (waiting === 0)
      throw new Unreached(`no write waited at ${first.node} until it was replaced`);
    return `${first.node} was replaced, and returned with ${counted(waiting, 'write')} waiting`;
  },
});
