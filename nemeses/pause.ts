/**
 * pause: suspends nodes at any point of their work; they resume later without noticing that time
 * has passed.
 */
import { nodeFaultNemesis } from './node-fault.ts';

export const pause = nodeFaultNemesis({
  family: 'pause',
  description:
    'freezes nodes, as a long garbage collection or a stalled host does, and later resumes them',
  needs: ['nodes.pause'],
  stateAfter: 'paused',
  apply: ({ nodes }, node) => nodes.pause(node),
  undo: (nodes, node) => nodes.resume(node),
});
