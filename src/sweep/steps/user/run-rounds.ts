/** Runs the rounds of a user's scenario. It is reached if one of them got to its end. */
import { counted } from '../../../../checkers/claims/shown.ts';
import type { ScenarioContext, ScenarioDefinition } from '../../../core/seams/scenario.ts';
import type { StepControls } from '../../controls.ts';
import type { Unreached } from '../../unreached.ts';
import { TracedScript } from './traced-script.ts';

/** If none of the first rounds is reached, more of them would only repeat the wait. */
const vainRoundsMax = 3;

export async function runScenarioRounds(
  controls: StepControls,
  scenario: ScenarioDefinition,
  context: ScenarioContext,
): Promise<void> {
  const { repeat = 1 } = scenario;
  const misses: Unreached[] = [];
  let rounds = 0;
  do {
    rounds += 1;
    // The faults of the last audit neither prove nor spoil this round.
    delete controls.record.missed;
    controls.faults.isAudited = false;
    controls.crashWrites.reset();
    const miss = await new TracedScript(controls, scenario).run(context);
    context.load.usual();
    const isStalled = miss !== undefined && (await controls.host.outlastStall?.()) === true;
    await context.cluster.heal();
    if (miss) misses.push(miss);
    const isInVain = misses.length === rounds && rounds >= vainRoundsMax;
    if (rounds === repeat || miss?.isFinal || isInVain || isStalled) break;
  } while (controls.faults.isAudited || (await controls.host.checkpoint('audit')));
  delete controls.record.missed;
  const reached = rounds - misses.length;
  if (controls.mustStop()) controls.observe(`it stopped in round ${rounds} of ${repeat}`);
  if (reached === 0)
    return controls.notReached(misses[0]!.message, { isFinal: rounds > 1 || misses[0]!.isFinal });
  if (controls.mustStop()) return;
  const others = misses.length === 0 ? '' : `; ${misses[0]!.message}`;
  const all = `${reached} of ${counted(repeat, 'round')} ran to the end${others}`;
  controls.observe(repeat === 1 ? 'it ran to the end' : all);
}
