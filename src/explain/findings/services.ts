/** The findings of a workload of actions, and of a service's sweep. */
import type { FindingGroup } from './description.ts';

export const actionFindings: FindingGroup = {
  source: 'actions',
  effect: 'safety',
  next: 'Read the statements below the finding, and repeat it with the command that the result prints.',
  page: 'docs/guides/actions.md',
  types: {
    'refused-but-took-effect': 'An action definitely failed, and yet `once` lists its id',
    'invariant-broken': "One of the workload's `invariants` failed",
    'assertion-failed': 'An assertion in an action failed',
    'server-error': {
      what: 'An action got a 5xx response that no fault explains',
      effect: 'warning',
      next: "Read the error in the service's log. `--nemesis none` shows the most of these.",
      page: 'docs/reference/verdicts.md#warnings',
      whyWarning: 'The client is told of the failure, and other checks judge the data.',
    },
    'write-not-found': {
      what: "An action's write was acknowledged, and its next request got 404 for it",
      effect: 'warning',
      next: 'Look for a read from a replica or a cache.',
      whyWarning:
        'The action does not assert that it reads its own write, and `once` and the effects judge whether that is lost.',
    },
    'ignored-error': {
      what: 'An action threw although its requests succeeded',
      effect: 'warning',
      next: 'Use `assert` for a violation, or `fail(…)` or `info(…)` for an outcome.',
      whyWarning: 'It is a mistake in the workload, and shows no harm.',
    },
    'ignored-result': {
      what: 'An invariant returned a value, which dsp ignores',
      effect: 'warning',
      next: 'Assert on the value, or return nothing.',
      whyWarning: 'It is a mistake in the workload, and shows no harm.',
    },
    'not-inspected': {
      what: 'A check cannot read some nodes, so it reads only the others',
      effect: 'warning',
      next: 'Nothing, if those nodes are not meant to offer what it reads.',
      whyWarning: 'It is a gap in the test, and shows no harm.',
    },
    'failed-later': {
      what: 'A check passed, but could not be confirmed a little later',
      effect: 'warning',
      next: 'Look for data that expires, or a service that became unreachable.',
      whyWarning: 'The check has passed, and did not fail afterwards.',
    },
    'writes-nothing': {
      what: 'An action succeeds but writes nothing, so it was not tested',
      effect: 'unknown',
      next: 'Check its login and its values, or list it in `readOnly`.',
      whyWarning: 'It is a gap in the test, and shows no harm.',
    },
    'nothing-written': {
      what: 'Actions succeeded, but dsp saw no write to a database',
      effect: 'unknown',
      next: 'Check the login, and what the responses say.',
      whyWarning: 'It is a gap in the test, and shows no harm.',
    },
    'link-not-read': {
      what: 'dsp could not decode the traffic on a link, so findings do not show its statements',
      effect: 'note',
      next: 'Turn off its TLS or compression.',
      page: 'docs/reference/wire.md#what-is-not-read',
    },
    'wire-log-full': {
      what: 'The log of statements was full, so later findings do not show theirs',
      effect: 'note',
      next: 'Repeat the failing step alone, with `--only`.',
      page: 'docs/reference/wire.md',
    },
  },
};

export const effectFindings: FindingGroup = {
  source: 'effects',
  effect: 'graded',
  next: 'Read the statements below the finding. If the effect may be missing, repeated or late by design, declare that in `effects`.',
  page: 'docs/guides/sweep.md#checks-without-an-invariant',
  types: {
    'half-done': {
      what: 'An action has only some of its usual effects, or its row is stuck in a state such as `pending`',
      whyWarning:
        'Its work is still on record, the service has recorded the failure, or the effect cannot be tied to the action.',
    },
    'acknowledged-but-lost': {
      what: 'A successful action or request has none of its usual effects, or `once` does not list its id',
      whyWarning: 'Its work is still on record, or the effect cannot be tied to the action.',
    },
    'took-effect-twice': {
      what: 'An effect of an action occurs more often than usual, two instances each cause it, or `once` lists its id twice. The copies must be equal except for generated values such as ids',
      whyWarning:
        'The responses or `once` show that the receiver recognised the repetition, a fault made the service repeat a mail, or the count varies without a fault too.',
    },
    'write-not-read': {
      what: 'An action gets 404 for the row that it has just written, or reads stay stale for longer than the recovery bound',
      whyWarning:
        'A later read was right, the cache entry expires by itself, or the request asked for another row.',
    },
    'overwritten-under-lease': {
      what: 'Two holders of one Redis lock read the same column, and each overwrote it',
      next: 'Let the write check that the lock is still held, with a fencing token or a version.',
    },
  },
};

export const effectNoteFindings: FindingGroup = {
  ...effectFindings,
  types: {
    'late-jobs': {
      what: 'Interrupted jobs stayed queued until dsp advanced the clocks or restarted the workers, or even then',
      effect: 'warning',
      next: 'Shorten the leases of your queue, or let workers look for old leases regularly.',
      page: 'docs/guides/sweep.md#background-work',
      whyWarning: 'The jobs were on record, and one that never runs is reported as lost.',
    },
    'no-response': {
      what: 'Actions got no response in time, although the fault delays nothing',
      effect: 'warning',
      next: 'Add a timeout to the calls over that link.',
      page: 'docs/guides/sweep.md#steps',
      whyWarning:
        'Those actions may or may not have taken effect, and the service recovered after the fault.',
    },
    'effects-checked': {
      what: 'Lists the effects that the sweep checked without an invariant',
      effect: 'note',
      next: 'Add `once` or `invariants` for what is missing from the list.',
    },
    'effects-not-tested': {
      what: 'Lists the effects that the sweep could not check',
      effect: 'note',
      next: "Send each action's `id` in a field that the service stores.",
    },
    assumed: {
      what: 'dsp treated an effect as optional or repeatable, because of its name',
      effect: 'note',
      next: 'If that is wrong, declare its intent in `effects`.',
      page: 'docs/guides/intent.md',
    },
    declared: {
      what: 'An effect was judged by its declaration in `effects`',
      effect: 'note',
      next: 'Nothing, while the declaration is true.',
      page: 'docs/guides/intent.md',
    },
    'unused-declaration': {
      what: 'A line of `effects` matched nothing in this run',
      effect: 'warning',
      next: 'Fix its name, or remove it.',
      page: 'docs/guides/intent.md',
      whyWarning: 'It is a mistake in the configuration, which makes no check weaker.',
    },
  },
};

export const leftoverFindings: FindingGroup = {
  source: "a service's connections",
  effect: 'graded',
  next: 'Look at how the service handles the error of that step: it must roll back, release the connection and reconnect.',
  page: 'docs/guides/sweep.md#what-a-fault-leaves-behind',
  types: {
    'idle-in-transaction': {
      what: 'A transaction stays open. That is only a warning if it has neither written nor locked anything',
      whyWarning: 'A transaction that has neither written nor locked anything blocks nobody.',
    },
    'pool-shrunk': {
      what: 'An instance uses fewer connections than before, although requests are waiting. That is only a warning if dsp cannot read the protocol',
      whyWarning: 'Without the protocol, dsp cannot see that any request waits for a connection.',
    },
    'pool-starved': {
      what: "Requests hang while a pool's connections sit in open transactions",
      effect: 'liveness',
    },
    'consumer-stopped': {
      what: 'A poll, blocking pop or subscription does not resume. That is only a warning if another instance still consumes, or if the program still writes or polls',
      whyWarning: 'The work still gets done, by another instance or in another way.',
    },
  },
};
