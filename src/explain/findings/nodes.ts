/** The findings about what nodes and clients log, and about their exits. */
import type { FindingGroup } from './description.ts';

export const nodeFindings: FindingGroup = {
  source: 'nodes and clients',
  effect: 'liveness',
  next: "Read the node's log in `dsp open`.",
  page: 'docs/reference/checkers.md#checkers-of-errors-and-logs',
  types: {
    'unexpected-exit': {
      what: 'A node exited although no fault stopped it or excuses the exit',
      effect: 'graded',
    },
    'restarted-exit': {
      what: 'A service exited unexpectedly, and its restart policy brought it back',
      effect: 'warning',
      whyWarning: "The role's `restart` policy declares that such an exit is acceptable.",
      page: 'docs/reference/systems.md#exits-and-restarts',
    },
    'late-job': {
      what: 'A service exited with status 0 during the load',
      effect: 'warning',
      whyWarning: 'A program that has finished its work has harmed nobody.',
      next: 'If it is meant to run once, set `job: true` in its role.',
      page: 'docs/reference/systems.md#exits-and-restarts',
    },
    'log-pattern': {
      what: 'A node logged a signal, a panic, a failed assertion, an uncaught exception, or a line that matches your patterns',
      effect: 'graded',
    },
    'logged-crash': {
      what: 'A service logged a crash, and its restart policy brought it back',
      effect: 'warning',
      whyWarning: "The role's `restart` policy declares that such a crash is acceptable.",
    },
    'caught-assertion': {
      what: 'A service logged a failed assertion and survived, probably while it validated a request',
      effect: 'warning',
      whyWarning: 'Clients got only 4xx responses, which is how a service rejects bad input.',
    },
    'thread-exception': {
      what: 'A thread of a node ended with an uncaught exception',
      effect: 'graded',
      whyWarning: 'It is a warning only if your `patterns` declare which lines fail a run.',
      page: 'docs/reference/checkers.md#crashes',
    },
    'data-race': {
      what: "Go's race detector or ThreadSanitizer reported a data race",
      effect: 'safety',
      page: 'docs/reference/checkers.md#race-detectors-and-sanitizers',
    },
    'sanitizer-report': {
      what: 'A sanitizer reported a memory error, a leak or undefined behaviour',
      effect: 'safety',
      page: 'docs/reference/checkers.md#race-detectors-and-sanitizers',
    },
    violated: {
      what: "An assertion in a node's own code was false, or code that it calls unreachable was reached",
      effect: 'safety',
      next: 'Read the assertion at the line that the finding names.',
      page: 'docs/guides/assertions.md',
    },
    'unhandled-error': {
      what: 'Operations ended in an error that dsp does not recognise, so they may or may not have taken effect',
      effect: 'note',
      next: 'Let the client turn that error into a `SessionError`, if it knows the outcome.',
      page: 'docs/guides/clients.md',
    },
    'uncaught-error': {
      what: 'Your client or workload threw an error outside any operation',
      effect: 'note',
      next: 'Handle the error where the note says that it came from, such as the `error` event of a connection.',
      page: 'docs/guides/clients.md',
    },
  },
};

export const eventFindings: FindingGroup = {
  source: 'events and invariants',
  effect: 'note',
  next: '`dsp try` shows how many lines each event has matched.',
  page: 'docs/reference/invariants.md#results',
  types: {
    'event-not-reached': {
      what: 'A declared event never happened, so the code that logs it was not tested',
      next: 'Check its matcher with `dsp try`, or lower the threshold that triggers it, such as the entries between snapshots.',
      page: 'docs/guides/your-own-system.md#events-that-a-run-should-reach',
    },
    'event-not-observed': {
      what: "The run cannot observe an event, because it has no access to the nodes' logs or data folders",
      next: 'Let dsp start the nodes.',
      page: 'docs/guides/your-own-system.md#events-that-a-run-should-reach',
    },
    'events-missed':
      "dsp could not read some of the nodes' events, so the invariants had less data",
    'malformed-event': {
      what: 'A line matched an event, but its fields could not be read',
      effect: 'unknown',
      next: 'Fix the line or its matcher. `dsp try` finds this in seconds.',
      page: 'docs/reference/invariants.md#events',
    },
    'invariant-caveat': {
      what: 'An invariant held, but events conflict in a way that they do not prove, or a replica was not compared',
      next: 'Read the quoted lines, and flush each line when it is written.',
      page: 'docs/reference/invariants.md#unproved-conflicts',
    },
    'invariant-not-judged': {
      what: 'An invariant of a declared pattern needs exact times, which no log or status has',
      next: "Nothing: it can be checked only on dsp's demo systems.",
    },
  },
};
