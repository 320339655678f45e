/**
 * One node returns with an empty disk, as a replaced machine does. It restarts at once, so its
 * followers may still take it for their leader. It must get the data back, and not erase theirs.
 */
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { StepControls } from '../../controls.ts';
import { DamagedNode } from './damaged-node.ts';

export async function returnWithEmptyDisk(controls: StepControls, role: RoleNodes): Promise<void> {
  const node = new DamagedNode(controls, role, await controls.membersOf(role));
  const isAtRest = await node.quiesce();
  if (isAtRest) await controls.start('kill', { ...node.faultAt(), disk: 'empty' });
  controls.driver.isHeld = false;
  if (!isAtRest) return controls.miss(`the other nodes did not catch up with ${node.id}`);
  await controls.stop('kill');
  if (controls.record.missed !== undefined) return;
  controls.observe(`with an empty disk, ${node.id} ${await node.examine()}`);
}
