/** Registry entry of the pattern Version Vector. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { versionVectorBugs } from './bugs.ts';
import { versionVectorEvents } from './events.ts';
import { countersNeverGoBack } from './observed.ts';

export const versionVectorPattern = {
  description:
    'a counter for each node shows whether one write follows another or both are concurrent',
  system: 'quorum-store',
  workload: 'siblings',
  nemeses: ['partition', 'kill', 'pause'],
  options: { versions: 'vector' },
  bugs: versionVectorBugs,
  events: versionVectorEvents,
  invariants: [],
  observed: [countersNeverGoBack],
  judgedBy: { checkers: ['siblings'] },
} satisfies Pattern;
