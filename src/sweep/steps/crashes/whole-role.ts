/** What the scenarios share that crash every node of a role, so that no replica hides a loss. */
import { usesEnv } from '../../../core/model/roles.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { StepControls } from '../../controls.ts';
import type { RoleStep } from '../../define-step.ts';

/** The demos have scenarios of their patterns instead. */
export const wholeRoleCrash = {
  target: 'all',
  group: 'crashes',
  appliesTo: (role, { resolved }) => !usesEnv(resolved.system) && role.external !== true,
} satisfies Partial<RoleStep>;

/** A power loss takes all unsynced data. The nodes are running again afterwards. */
export async function crashRole(
  controls: StepControls,
  { nodes }: RoleNodes,
  family: 'kill' | 'power-loss',
): Promise<void> {
  const loss = family === 'power-loss' && { state: 'data-lost' };
  await controls.faults.start(family, { target: 'all', order: nodes, ...loss });
  controls.load.usual();
  controls.driver.isHeld = false;
  await controls.faults.stop(family);
}
