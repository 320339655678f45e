/** The findings about what keeps repeating without a fault. */
import type { FindingGroup } from './description.ts';

export const loopFindings: FindingGroup = {
  source: 'loops',
  effect: 'liveness',
  next: "Read the node's log in `dsp open`.",
  page: 'docs/reference/loops.md',
  types: {
    'crash-loop':
      'A node did not get back to work after healing, because it kept exiting. If it may be waiting for another node, the run is `unknown`',
    'restart-loop':
      'A node kept crashing without a fault, and its restart policy brought it back each time',
    'election-loop': {
      what: 'A healed cluster kept electing new leaders',
      next: 'Read the logs of the nodes in `dsp open`, and look for the node that begins each election.',
    },
    'snapshot-loop': {
      what: 'A healed replica kept installing snapshots, which breaks the promise `catchUp`',
      next: "Read the replica's log in `dsp open`, and look for the reason why it rejects the entries that follow a snapshot.",
    },
    'repeating-event': {
      what: 'A declared event, a handover of the lead or the installation of snapshots kept repeating, far more often than before the first fault',
      effect: 'warning',
      whyWarning:
        'It may be periodic by design and dsp saw no harm, or you have declared that replicas need not catch up.',
    },
  },
};
