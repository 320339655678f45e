/** A scenario with the script that builds its situation. */
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { StepControls } from '../controls.ts';
import type { ScenarioSpec } from './scenario.ts';

export interface Scenario extends ScenarioSpec {
  /**
   * Injects the faults and heals them. It passes its evidence to `controls.observe('scenario', …)`,
   * or says with `controls.miss` how far it got.
   */
  run(controls: StepControls, role: RoleNodes): Promise<void>;
}
