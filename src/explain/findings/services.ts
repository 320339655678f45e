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
    },
    'write-not-found': {
      what: "An action's write was acknowledged, and its next request got 404 for it",
      effect: 'warning',
      next: 'Look for a read from a replica or a cache.',
    },
    'ignored-error': {
      what: 'An action threw although its requests succeeded',
      effect: 'warning',
      next: 'Use `assert` for a violation, or `fail(…)` or `info(…)` for an outcome.',
    },
    'ignored-result': {
      what: 'An invariant returned a value, which dsp ignores',
      effect: 'warning',
      next: 'Assert on the value, or return nothing.',
    },
    'not-inspected': {
      what: 'A check cannot read some nodes, so it reads only the others',
      effect: 'warning',
      next: 'Nothing, if those nodes are not meant to offer what it reads.',
    },
    'failed-later': {
      what: 'A check passed, but could not be confirmed a little later',
      effect: 'warning',
      next: 'Look for data that expires, or a service that became unreachable.',
    },
    'writes-nothing': {
      what: 'An action succeeds but writes nothing, so it was not tested',
      effect: 'unknown',
      next: 'Check its login and its values, or list it in `readOnly`.',
    },
    'nothing-written': {
      what: 'Actions succeeded, but dsp saw no write to a database',
      effect: 'unknown',
      next: 'Check the login, and what the responses say.',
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
    'half-done':
      'An action has only some of its usual effects, or its row is stuck in a state such as `pending`',
    'acknowledged-but-lost':
      'A successful action or request has none of its usual effects, or `once` does not list its id',
    'took-effect-twice':
      'An effect of an action occurs more often than usual, two instances each cause it, or `once` lists its id twice. The copies must be equal except for generated values such as ids',
    'write-not-read':
      'An action gets 404 for the row that it has just written, or reads stay stale for longer than the recovery bound',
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
    },
    'no-response': {
      what: 'Actions got no response in time, although the fault delays nothing',
      effect: 'warning',
      next: 'Add a timeout to the calls over that link.',
      page: 'docs/guides/sweep.md#steps',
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
    },
  },
};

export const leftoverFindings: FindingGroup = {
  source: "a service's connections",
  effect: 'graded',
  next: 'Look at how the service handles the error of that step: it must roll back, release the connection and reconnect.',
  page: 'docs/guides/sweep.md#what-a-fault-leaves-behind',
  types: {
    'idle-in-transaction':
      'A transaction stays open. That is only a warning if it has neither written nor locked anything',
    'pool-shrunk':
      'An instance uses fewer connections than before, although requests are waiting. That is only a warning if dsp cannot read the protocol',
    'pool-starved': {
      what: "Requests hang while a pool's connections sit in open transactions",
      effect: 'liveness',
    },
    'consumer-stopped':
      'A poll, blocking pop or subscription does not resume. That is only a warning if another instance still consumes, or if the program still writes or polls',
  },
};
