/** The findings of the checkers of registers, collections and counters. */
import { type FindingGroup, inspectEvidence } from './description.ts';

export const registerFindings: FindingGroup = {
  source: 'registers',
  effect: 'safety',
  next: inspectEvidence,
  page: 'docs/reference/checkers.md#checkers-of-order-and-time',
  types: {
    'not-linearizable': {
      what: 'No order of the operations both respects real time and explains their results. The title says how: a stale read, a lost write, a lost update, or an impossible read or update',
      page: 'docs/reference/checkers.md#linearizability',
    },
    'lost-write': {
      what: 'An acknowledged write is missing from every final read of its key',
      next: 'Check that a write is synced, and on a majority, before it is acknowledged. If the system does not promise that, declare its `durability`.',
      page: 'docs/reference/verdicts.md#stale-reads-and-lost-writes',
    },
    'stale-read': {
      what: 'A read lacks a write that was acknowledged before the read began',
      next: 'Look for a deposed leader, a follower or a cache that serves reads. If that is by design, declare the promise `reads`.',
      page: 'docs/reference/verdicts.md#stale-reads-and-lost-writes',
    },
    'unwritten-value': 'A read returned a value that had not been written',
    'read-your-writes': 'A client did not see its own earlier write',
    'monotonic-reads': 'A client read an older value after a newer one',
    'monotonic-writes': 'The writes of one client took effect out of order',
    'writes-follow-reads': 'A write took effect before a value that its client had already read',
    'session-guarantees': 'No order of versions satisfies several guarantees of a session together',
    'circular-versions':
      'No order of versions explains the results, even without any guarantee of a session',
    'causally-stale-read':
      'A client read a value although the write that replaced it is among the causes of the read',
    'causal-cycle': 'Operations or transactions form a causal cycle',
    'timestamp-before-cause':
      'A write has no higher timestamp than a write that its client had already seen or made',
    'not-sequential': "No single order explains all results and respects each client's order",
    'long-fork': 'Reads disagree on the order in which writes to different keys appeared',
    'replaced-value': 'A read returned a sibling that a write had already replaced or deleted',
    'lost-value': 'An acknowledged sibling is missing at the end, and no visible write replaced it',
    unproven: {
      what: 'The hints of a custom model allow no order, but the budget ended before its steps alone could prove that',
      effect: 'unknown',
      next: 'Raise `--check-budget-seconds`.',
      page: 'docs/reference/checkers.md#linearizability',
    },
    'engines-disagree': {
      what: 'One engine finds no order of the operations, and the other does. One of them, or the model, is wrong',
      effect: 'unknown',
      next: "Check your custom model, or report a bug with the run's folder.",
      page: 'docs/reference/checkers.md#linearizability',
    },
    'read-of-nil': {
      what: 'The violation involves a read of nil, which dsp treats as an empty register',
      effect: 'note',
      next: 'If nil may match any value, as in Knossos, check with `--option nilMatchesAny=true`.',
      page: 'docs/reference/checkers.md#options-of-linearizable',
    },
  },
};

export const collectionFindings: FindingGroup = {
  source: 'sets, queues and counters',
  effect: 'safety',
  next: inspectEvidence,
  page: 'docs/reference/checkers.md#checkers-of-collections',
  types: {
    'lost-element':
      'An acknowledged element disappeared from a set for good, or was never dequeued',
    'unexpected-element': 'An element was read or delivered that had not been added',
    'duplicated-element':
      'A read names an element twice, or a queue delivered it more often than it promises',
    'lost-message': {
      what: 'An acknowledged message was not delivered, although its queue stayed empty',
      next: 'If your queue redelivers only after more than 60 s, raise `--option redelivery-ms`. Otherwise check when a message becomes durable.',
    },
    'counter-too-low': 'A read of a counter lacks an acknowledged increment',
    'counter-too-high': 'A read of a counter has an increment twice, or one that had not been made',
    'wide-bounds': {
      what: 'Timed-out increments made the bounds of a counter too wide to show a duplicate',
      effect: 'note',
      next: 'Use the built-in workload `counter`, which avoids this.',
    },
    'duplicate-id': 'An id was generated twice',
    'wrong-echo': 'A response does not have the value of its request',
    'wrong-total': 'A read of all accounts has a different total than the initial one',
    'wrong-accounts': 'Two reads of the bank disagree on which accounts hold money',
    'negative-balance': 'A read shows an overdrawn account',
    'never-read': {
      what: 'Some of what was written was never read, because the final reads could not run',
      effect: 'unknown',
      next: 'Find out why the system did not recover, or raise `--recovery-bound-seconds`.',
    },
  },
};

export const logFindings: FindingGroup = {
  source: 'append-only logs',
  effect: 'safety',
  next: inspectEvidence,
  page: 'docs/reference/checkers.md#log',
  types: {
    'lost-record': 'An acknowledged record is missing from the log, and no consumer received it',
    'skipped-record': 'One consumer skipped a record that another received',
    'inconsistent-offset': 'One offset has two different records',
    'duplicated-record': 'A record that was sent once is at two offsets',
    'unexpected-record': 'A consumer received a record that had not been sent',
    'unordered-poll': 'One poll returned offsets out of order',
    'unordered-sends': "A client's later send got an earlier offset",
    'consumer-went-back': 'A consumer received an earlier offset after a later one',
    'offset-never-committed':
      'A committed offset lies beyond a record that no consumer had received, so the group would skip that',
  },
};

export const snapshotFindings: FindingGroup = {
  source: 'snapshots and scans',
  effect: 'safety',
  next: inspectEvidence,
  page: 'docs/reference/checkers.md#checkers-of-order-and-time',
  types: {
    'torn-snapshot':
      'A read at one timestamp shows different values in registers that are written together',
    'unrepeatable-snapshot': 'Two reads at the same timestamp returned different values',
    'stale-snapshot': 'A value returned at a later timestamp, after another had replaced it',
    'timestamp-inversion':
      'A transaction has an earlier timestamp than one that was acknowledged before it began',
    'wrong-snapshot': 'A transaction did not read the state at its timestamp',
    'row-out-of-bounds': 'A scan returned a row outside its range',
    'duplicate-row': 'A scan returned a row twice',
    'rows-out-of-order': 'A scan returned its rows unsorted',
    'future-row': 'A scan returned a value before its write began',
  },
};
