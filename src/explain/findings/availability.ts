/** The findings about recovery, and about what a run did not test. */
import type { FindingGroup } from './description.ts';

export const recoveryFindings: FindingGroup = {
  source: 'availability',
  effect: 'liveness',
  next: 'Read the logs of the nodes in `dsp open`. If the system is only slow, raise `--recovery-bound-seconds`.',
  page: 'docs/reference/availability.md#recovery',
  types: {
    'not-recovered':
      'After all faults had healed, a kind of operation that had worked kept failing for the whole recovery bound',
    'not-settled': 'The nodes did not become ready, or agree on a leader, in time',
    stall: {
      what: 'No client got a response for longer than `stallSecondsMax`, although a majority was up and connected',
      next: 'Look for a leader that neither commits nor steps down. Omit the bound if your system needs more than a majority.',
      page: 'docs/reference/availability.md#stalls',
    },
    'lasting-outage': {
      what: 'No operation, or no write, got a response in time, although no fault was active, or a majority was up and connected and the system promises `failover`',
      next: 'Read the logs of the connected nodes in `dsp open`, and look for the reason why none of them leads. If the system is only slow, raise `--recovery-bound-seconds`.',
      page: 'docs/reference/availability.md#progress',
    },
    'retry-storm': {
      what: 'A steady load was served before a fault, and is not served after it has healed',
      next: 'Look for retries without a limit or a backoff, and for a circuit breaker that stays open.',
      page: 'docs/reference/checkers.md#retry-storms',
    },
    'kept-connection': {
      what: 'A service kept using a connection that a failover had made read-only',
      whyWarning:
        'Until it outlasts the recovery bound and fails clients, it is part of a failover, which may take that long.',
      effect: 'graded',
      next: 'Discard a connection when the database says that it is read-only.',
      page: 'docs/reference/faults.md#injected-errors',
    },
    leak: {
      what: 'A count that a node reports stayed above its `max` after the load had ended',
      next: 'Look for what is not released after a failed or abandoned request.',
      page: 'docs/reference/availability.md#leaks',
    },
    'slow-response': {
      what: 'Before any fault, an operation took longer than `calm.responseMsMax`',
      next: 'Find the operation in `dsp open`, or raise the bound.',
      page: 'docs/reference/availability.md#a-calm-cluster',
    },
    'too-many-failures': {
      what: 'Before any fault, more operations failed than `calm.failureShareMax` allows',
      next: 'Read their errors in `dsp open`, or raise the bound.',
      page: 'docs/reference/availability.md#a-calm-cluster',
    },
    'never-idle': {
      what: 'Without any load, the nodes sent more messages than `calm.idleMessagesPerSecondMax`',
      next: 'Look for messages that are resent forever, or raise the bound.',
      page: 'docs/reference/availability.md#a-calm-cluster',
    },
    'first-reads-differ': {
      what: 'The replicas did not agree within `calm.agreeWithinSeconds`, unless reads repaired them',
      next: 'Check the repair that runs in the background, or raise the bound.',
      page: 'docs/reference/availability.md#a-calm-cluster',
    },
    unavailable: {
      what: 'Fewer operations succeeded than the Maelstrom workload requires',
      next: 'Read the errors that the finding counts.',
      page: 'docs/guides/maelstrom.md',
    },
    'slow-recovery': {
      what: 'The system recovered from a step, but took over 20 s',
      whyWarning: 'The system recovered within its limit, and lost nothing.',
      effect: 'warning',
      next: 'Read the log of the node that it names. `--recovery-bound-seconds` turns a limit into a violation.',
      page: 'docs/reference/sweep-steps.md#how-long-a-step-waits',
    },
    'clients-stay-at-followers': {
      what: 'Some clients never succeeded, because they kept sending requests to followers',
      whyWarning: 'The followers refuse clients without a fault too, and the leader serves them.',
      effect: 'warning',
      next: 'Let the client throw `not-leader`, so that dsp tries another node.',
    },
    'sold-out': {
      what: 'A kind of action was refused from some moment on, probably because the load used something up',
      effect: 'note',
      next: 'Create enough stock in `setUp` for the whole run.',
    },
    'broken-requests': {
      what: 'Counts the requests that graceful restarts interrupted',
      effect: 'note',
      next: 'If a deployment should break none, let the server finish its requests after SIGTERM.',
      page: 'docs/reference/faults.md#a-deployment',
    },
    'hung-call-outage': {
      what: "No write succeeded for a while, because one node's disk hung",
      effect: 'note',
      next: "To make that a violation, promise `survives: ['hung-disk']`.",
      page: 'docs/reference/disks.md#failed-and-hung-calls',
    },
    'message-figures': {
      what: "Counts the messages that Maelstrom's nodes sent for each operation",
      effect: 'note',
      next: 'Compare the figures with the goal of your exercise.',
      page: 'docs/guides/maelstrom.md',
    },
  },
};

const keyMayStayRefused =
  'A store may refuse data that `disk-damage` has destroyed, and a custom checker decides itself what its workload may refuse.';

export const auditFindings: FindingGroup = {
  source: 'the audit',
  effect: 'liveness',
  next: 'Read the logs of the nodes in `dsp open`. If the system is only slow, raise `--recovery-bound-seconds`.',
  page: 'docs/reference/sweep-steps.md#what-the-audit-checks',
  types: {
    'unreadable-key': {
      what: 'No node serves a key, while other keys can be read',
      whyWarning: keyMayStayRefused,
    },
    'unwritable-key': { what: 'Every write to a key fails', whyWarning: keyMayStayRefused },
    'not-converged':
      'The nodes disagree about a key that no client is writing. This applies where reads may be stale without limit',
  },
};

export const nameFindings: FindingGroup = {
  source: 'names and addresses',
  effect: 'graded',
  next: 'Resolve the name of a peer for each connection, and tolerate a failed look-up.',
  page: 'docs/reference/sweep-steps.md#names-and-addresses',
  types: {
    'needs-peer-name':
      'A node cannot rejoin while the name of a stopped peer does not resolve, although it can if the name resolves',
    'stale-address': {
      what: 'After a peer has moved, a node keeps connecting to its old address. This is a violation if the node accepts no write under a partition that the cluster survived before the move, and otherwise a warning',
      whyWarning: 'Writes continued, because the moved node dials its peers itself.',
    },
  },
};

const backToNormal = 'docs/reference/sweep-steps.md#back-to-normal';

export const clusterFindings: FindingGroup = {
  source: "a cluster's sweep",
  effect: 'liveness',
  next: 'Read the logs of the nodes in `dsp open`. If the system is only slow, raise `--recovery-bound-seconds`.',
  page: 'docs/guides/your-own-system.md#failover-and-catching-up',
  types: {
    'leader-not-replaced': {
      what: 'The leader was killed, paused or cut off, and no other node took over in the time that `failover` promises',
      next: 'Read the logs of the other nodes in `dsp open`. If the system needs longer, or never fails over, declare `failover`.',
    },
    'replica-stuck':
      'A replica lagged after a step and made no progress, which breaks the promise `catchUp`',
    'slow-failover': {
      what: "A failover took over 10 s, and over five times as long as the system's earlier ones",
      whyWarning: 'The failover ended within its limit.',
      effect: 'warning',
      page: backToNormal,
    },
    'blocked-by-disk': {
      what: "No write succeeded while one node's disk hung, although the system promises to survive `'hung-disk'`",
      next: 'Look for a leader that keeps its role while its disk hangs.',
    },
    'members-differ': {
      what: "A node's list of members differed from the leader's for the whole recovery bound. If no write was accepted meanwhile, the run is `unknown`",
      next: 'Check that a membership change survives a restart, and is rolled back with the log.',
      page: 'docs/reference/sweep-steps.md#changes-of-members',
    },
    'broken-first-start': {
      what: 'A node that crashed during its first start does not come up again',
      whyWarning:
        'No write had been acknowledged, and it takes a torn write, a script or a bootstrap that a restart does not repeat.',
      effect: 'graded',
      next: 'Write each file under a temporary name, sync it, and rename it.',
      page: 'docs/reference/disks.md#the-first-start',
    },
    'allowed-loss': {
      what: "Acknowledged writes were lost after a fault, which `durability: 'none'` or `partitions: 'may-lose-writes'` allows",
      effect: 'note',
      next: 'Nothing, unless the system should promise more.',
      page: 'docs/guides/your-own-system.md#durability',
    },
  },
};

export const gapFindings: FindingGroup = {
  source: 'coverage',
  effect: 'note',
  next: 'Read its reason in `dsp show`, and remove the cause if that part matters to you.',
  page: 'docs/reference/verdicts.md#the-steps-of-a-sweep',
  types: {
    'not-tested': 'Names something that the run did not test, and says why',
    'hit-nothing': {
      what: 'The fault of a step had no effect, so the step tested nothing',
      whyWarning: 'It is a gap in the test, and says nothing about the system.',
      effect: 'warning',
    },
    'step-remedy': {
      what: 'Says what to do about a step that had to be tested and was not',
      next: 'Do what it says, or leave the step out with `--skip`.',
    },
    'unchecked-step': {
      what: 'The search for further violations did not cover a step, which may therefore hide one',
      next: 'Fix the violations that were found, or run that step alone with `--only`.',
    },
    'unfinished-check': {
      what: 'A check found a violation but could not judge the rest of the history, so `--known` cannot make the run pass',
      next: 'Fix the violation. If the budget ended, raise `--check-budget-seconds`.',
      page: 'docs/reference/verdicts.md#what-to-do-after-unknown',
    },
    'audit-incomplete': {
      what: 'After a step, the audit could not read some keys, so it may have missed their loss',
      whyWarning: 'The keys were not seen to stay unreadable, and the final reads try them again.',
      effect: 'warning',
      next: 'Read the errors of those reads in `dsp open`.',
      page: 'docs/reference/sweep-steps.md#what-the-audit-checks',
    },
    'keys-not-read': {
      what: 'The time ran out before the final reads had read every key',
      next: 'Raise `--recovery-bound-seconds`.',
      page: 'docs/reference/availability.md#stuck-keys',
    },
    'replica-not-read': {
      what: 'One node returned errors for keys that others served, so its data was not checked',
      next: "Read that node's log.",
      page: 'docs/reference/availability.md#stuck-keys',
    },
    'no-effect': {
      what: 'The faults of a nemesis hit nothing',
      next: 'Make the server use `dataFolder` and the addresses that dsp gives it.',
      page: 'docs/reference/faults.md#when-a-fault-counts',
    },
    'no-failover': {
      what: 'The leader was unreachable, but kept its leadership, so no change of leader was tested',
      next: 'Make faults outlast an election, with `--fault-seconds`.',
      page: 'docs/reference/faults.md#when-a-fault-counts',
    },
    'missed-datagrams': {
      what: 'A network fault may have let UDP datagrams through',
      effect: 'warning',
      whyWarning: 'It is a gap in the test, and says nothing about the system.',
      page: 'docs/reference/faults.md#datagrams',
    },
    'undeclared-port': {
      what: 'A node tried to connect to a port of a peer that no link covers',
      next: 'Add the port to `ports.peers`.',
      page: 'docs/reference/networks.md',
    },
    'unlinked-role': {
      what: 'A role listens at a port that it does not declare, so faults miss the calls to it',
      whyWarning: 'It is a gap in the test, and says nothing about the system.',
      effect: 'warning',
      next: 'Add the port to `expose` of its service.',
      page: 'docs/reference/networks.md#services-without-a-declared-port',
    },
    'calls-blocked': {
      what: 'dsp blocked calls to hosts outside the system, so the code behind them was not tested',
      next: 'Add a stand-in for each such host as a role.',
      page: 'docs/reference/networks.md#the-outside-world',
    },
    'ordered-disk': {
      what: 'With `disk.model=ordered`, power losses left no zeros, holes or reordered writes',
      next: 'Run with `--option disk.model=linux`.',
      page: 'docs/reference/disks.md#ordered-writes',
    },
    'demo-tested': {
      what: "The run tested one of dsp's demo systems, and not yours",
      effect: 'warning',
      whyWarning: 'The demos are there to be tested, for example in the tutorial.',
      next: 'Name your system with `--system`.',
      page: 'docs/reference/systems.md',
    },
    'malformed-history': {
      what: 'The history file has inconsistent entries',
      next: 'Fix the program that wrote the file, at the entries that the note names.',
      page: 'docs/reference/histories.md#malformed-files',
    },
  },
};
