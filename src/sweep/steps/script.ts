/** A scenario with the script that builds its situation. */
import type { RoleNodes } from '../../core/model/topology.ts';
import type { ScenarioContext } from '../../core/seams/scenario.ts';
import type { StepControls } from '../controls.ts';
import type { ScenarioSpec } from './scenario.ts';

/** dsp's own scripts get the context of a user's, and the sweep's measurements and record. */
export interface ScriptContext extends ScenarioContext {
  readonly controls: StepControls;
  readonly role: RoleNodes;
}

export interface Scenario extends ScenarioSpec {
  /**
   * Injects the faults and heals them. It passes its evidence to `controls.observe('scenario', …)`,
   * or says with `controls.miss` how far it got.
   */
  run(context: ScriptContext): Promise<void>;
}
