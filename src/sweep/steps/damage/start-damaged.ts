/** Restarts nodes on damaged files, for one kind of file as for all nodes at once. */
import type { FaultValue } from '../../../../nemeses/fault-values.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import type { StepControls } from '../../controls.ts';

/** Resolves with the damage of each node in words. A node without suitable data has none. */
export async function startDamaged(
  controls: StepControls,
  fault: FaultValue<'disk-damage'>,
): Promise<string[]> {
  const { value } = await controls.faults.attempt('disk-damage', fault);
  controls.crashWrites.afterCrash();
  return Object.values(evidenceOf(value).struck ?? {}).map(String);
}
