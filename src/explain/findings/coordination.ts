/** The findings of the checkers of locks, watches and membership. */
import { type FindingGroup, inspectEvidence } from './description.ts';

export const lockFindings: FindingGroup = {
  source: 'locks',
  effect: 'safety',
  next: inspectEvidence,
  page: 'docs/reference/checkers.md#lock',
  types: {
    'held-by-two': 'Two clients held one lock at the same time',
    'stale-token': 'A lock was granted with a fencing token that is not higher than an earlier one',
    'stale-token-accepted':
      'The store accepted a write with an older fencing token than one it had already seen',
  },
};

export const watchFindings: FindingGroup = {
  source: 'watches and revisions',
  effect: 'safety',
  next: inspectEvidence,
  page: 'docs/reference/checkers.md#watch',
  types: {
    'missing-event': 'A watch skipped an event',
    'repeated-event': 'A watch delivered an event twice',
    'unordered-event': 'A watch delivered an earlier revision after a later one',
    'split-revision': 'The events of one revision came in two responses',
    'event-before-start': 'A watch delivered an event from before the revision at which it started',
    'unexpected-event': 'A watch delivered a value that had not been written',
    'inconsistent-event': 'One revision gave a key two different values',
    'late-event': {
      what: 'After healing, a watch did not get the event of a new write within the recovery bound',
      effect: 'liveness',
    },
    'failing-watch': {
      what: 'After healing, every watch of a client failed for the whole recovery bound, although its write had succeeded',
      effect: 'liveness',
    },
    'shared-revision': {
      what: 'Writes of two keys have the same revision',
      page: 'docs/reference/checkers.md#revisions',
    },
    'renumbered-write': {
      what: 'One write appears under two revisions',
      page: 'docs/reference/checkers.md#revisions',
    },
    'reused-revision': {
      what: 'A write got no higher revision than an operation that had ended before it, which often means that writes were lost',
      page: 'docs/reference/checkers.md#revisions',
    },
    'wrong-read': {
      what: "A read did not return the value that its key had at the read's revision",
      page: 'docs/reference/checkers.md#revisions',
    },
    'progress-before-event': {
      what: 'A progress notification came before an event that it covers',
      page: 'docs/reference/checkers.md#revisions',
    },
    'progress-before-start': {
      what: 'A progress notification has a revision from before the start of its watch',
      page: 'docs/reference/checkers.md#revisions',
    },
    'no-progress': {
      what: 'No progress notification was checked, so their order was not tested',
      effect: 'note',
      next: 'Check that the client offers `read-progress`, or raise `--time-limit`.',
      page: 'docs/reference/checkers.md#revisions',
    },
  },
};

export const memberFindings: FindingGroup = {
  source: 'membership',
  effect: 'safety',
  next: inspectEvidence,
  page: 'docs/reference/workloads.md#detection',
  types: {
    'misses-dead-node': 'A node did not suspect a dead peer in time',
    'suspects-live-node': 'A node suspected a peer that was alive and reachable',
    'wrong-members': {
      what: 'At the end, a node did not list all nodes as members',
      effect: 'liveness',
      page: 'docs/reference/checkers.md#other-checks-of-results',
    },
  },
};
