/**
 * A leader is cut off, and returns while its clients still wait for their writes. Its successor has
 * used the same positions of the log, so a response that goes by position alone is another write's.
 *
 * A node that passes its waiting writes on to the new leader makes such a success true a moment
 * later. So some of the writes are conditional ones that must be refused.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { Unreached } from '../../unreached.ts';
import { electionScenario } from '../elections/election-scenario.ts';
import { bothOf } from '../elections/stage.ts';

/** The other clients stay free for the new leader. */
const writesWanted = 4;

export const waitingWrites = electionScenario({
  name: 'waiting-writes',
  what: 'A leader is cut off and replaced, and returns while its clients still wait for their writes',
  finds:
    'responses are matched to requests by log index alone. If waiting writes are sent again, only a system with compare-and-set shows this bug',
  group: 'deposed',
  patterns: ['request-waiting-list'],
  condition: 'a leader learns of its successor while its clients wait for writes',
  attemptsMax: 4,
  async play(stage) {
    const { controls, first, majority, minority, load } = stage;
    await stage.connect([minority, majority]);
    const window = controls.traffic.fromNow();
    const replace = async (): Promise<number> => {
      const next = await stage.elected(majority, first);
      // A refusal at the same position would be the right response by chance.
      if (controls.environment.workload.refusedWriteOf) await load.write(next.node, writesWanted);
      const open = controls.traffic.openWritesAt(first.node, window);
      await stage.heal();
      // The new leader needs entries at the positions of the waiting writes.
      controls.driver.isHeld = false;
      return open;
    };
    const writing = load.write(first.node, writesWanted, { withRefusals: true });
    const [, waiting] = await bothOf(writing, replace());
    if (waiting === 0)
      throw new Unreached(`no write waited at ${first.node} until it was replaced`);
    return `${first.node} was replaced, and returned with ${counted(waiting, 'write')} waiting`;
  },
});
