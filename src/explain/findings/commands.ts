/** The findings of a sweep whose load is the project's own commands. */
import type { FindingGroup } from './description.ts';

export const commandFindings: FindingGroup = {
  source: 'commands that are the load',
  effect: 'safety',
  next: "Read the command's output in the run's folder `commands`.",
  page: 'docs/guides/command-load.md#the-verdict',
  types: {
    'command-assertion':
      'A command reported a false assertion through an SDK, or printed a line that matches `sweep.command-assertion`',
    'check-failed':
      'An `eventually_` or `finally_` command failed after healing, and kept failing for the recovery bound',
    'command-fails-at-times':
      'After healing, a command failed in some of its runs for the whole recovery bound, although the nodes served its requests and it never failed before',
    'command-keeps-failing': {
      what: 'A command that passed without faults kept failing after healing, and nothing that an interrupted run has left explains that',
      effect: 'liveness',
    },
    'requests-refused': {
      what: 'Every node that had to serve refused or ignored requests for as long as it may, and the commands made no progress, whatever their exit status',
      effect: 'liveness',
      page: 'docs/guides/command-load.md#progress',
    },
    'command-undecided': {
      what: 'A command failed after healing although the nodes served its requests. It has seen a loss or a wrong result, or met what an interrupted run has left, or is flaky',
      effect: 'unknown',
      next: 'Let the command remove its fixtures when it starts, and report a wrong result by an assertion or by `sweep.command-assertion`.',
      page: 'docs/guides/command-load.md#failures-after-healing',
    },
    'no-progress': {
      what: 'The commands exited with 0 after healing, but a sign of their progress did not return; or a singleton driver did not outlast the fault',
      effect: 'unknown',
      next: "Read the nodes' logs for refused writes. If the nodes only need longer, raise `--recovery-bound-seconds`.",
      page: 'docs/guides/command-load.md#progress',
    },
    'check-undecided': {
      what: 'A check hung, failed and then passed, or failed after a driver was cut short; or the assertions of a command could not be read',
      effect: 'unknown',
      next: 'Let the check wait until the nodes agree, and give its requests a timeout.',
    },
  },
};
