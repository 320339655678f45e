/** The plain steps of a cluster. Those that hit the nodes of a role also serve services. */
import type { StepTable } from './description.ts';

const customFaults = 'docs/guides/scenarios.md#custom-faults';

export const plainSteps: StepTable = {
  page: 'docs/reference/sweep-steps.md#steps',
  steps: [
    {
      ids: ['calm'],
      what: 'Clients work without any fault, and dsp learns how the system normally behaves',
    },
    {
      ids: ['kill:leader'],
      what: 'The nodes get SIGKILL, and restart on their disks',
      condition: 'for the `leader`, a new leader accepts a write while the old one is down',
    },
    {
      ids: ['power-loss:all'],
      what: 'The nodes crash, [lose data that was not synced](docs/reference/disks.md#what-a-power-loss-leaves), and restart',
      condition: 'for the `leader`, a new leader accepts a write while the old one is down',
      page: 'docs/reference/disks.md#what-a-power-loss-leaves',
    },
    {
      ids: ['pause:majority'],
      what: 'The nodes freeze, and later resume',
      condition:
        'for the `leader`, a new leader accepts a write, and after that a client still asks the old one',
    },
    {
      ids: ['slow-kill:all', 'slow-power-loss:leader'],
      what: 'The nodes crash while every sync takes 150 ms',
      condition: 'for the `leader`, a new leader accepts a write while the old one is down',
    },
    {
      ids: ['write-during-sync:all'],
      what: 'The power fails after the nodes have acknowledged [a write that arrived during a sync](docs/reference/disks.md#syncs-and-file-features)',
      page: 'docs/reference/disks.md#syncs-and-file-features',
    },
    {
      ids: ['kill-again:follower'],
      what: 'The node is killed again while it recovers. The kills are spread over the time that its last start took',
    },
    {
      ids: ['clock-ahead:leader', 'clock-back:follower'],
      what: "The node's wall clock jumps by a minute, and [stays wrong](docs/reference/sweep-steps.md#order-and-depth)",
      page: 'docs/reference/sweep-steps.md#order-and-depth',
    },
    {
      ids: ['restart:all'],
      what: 'The nodes are shut down gracefully and restarted, one at a time',
    },
    {
      ids: ['restart-in-turn:one'],
      what: "Like `restart:all`, but the cluster recovers and is audited before the next node stops. It replaces that step under `durability: 'minority-kill'`",
    },
    {
      ids: ['cut-off-reads:follower', 'late-reads:all'],
      what: 'Under `reads: { staleMsMax }`, keys are written and then read at every node once the bound has passed. With `cut-off-reads`, one node is cut off for all that time',
    },
    {
      ids: ['partition:halves'],
      what: 'Links are cut. There is a step for each [shape](docs/reference/faults.md#partitions) of partition, for the `clients`, and for [cuts between roles](docs/reference/sweep-steps.md#steps-from-traffic)',
      condition:
        'for `leader-alone` and `leader-in-minority`, a new leader accepts a write, and after that a client still asks the old one. A leader that is cut from only some of the roles that it talks to is replaced, or stays for twice the slowest election so far. For `one` without a known leader, every node is cut off in turn',
      page: 'docs/reference/faults.md#partitions',
    },
    {
      ids: ['kill-successor:leader', 'succession:leader'],
      what: 'The leader is replaced, and just after its election the successor is killed, or in `succession` cut off',
      condition: 'the fault hits a second leader',
    },
    {
      ids: ['catch-up:follower', 'catch-up+kill:follower'],
      what: 'A follower is cut off until it needs a snapshot. It then catches up, or with `+kill` is killed while it does so',
      condition: 'a write is accepted while the follower is cut off',
    },
    { ids: ['slow-link:peers'], what: 'Connections are slow' },
    { ids: ['flaky-link:clients'], what: 'Connections break again and again' },
    {
      ids: ['lost-reply:peers'],
      what: 'Requests arrive, but some replies are lost',
      page: 'docs/reference/faults.md#lost-replies',
    },
    {
      ids: ['ACTION'],
      what: 'One of your [custom faults](docs/guides/scenarios.md#custom-faults) runs',
      page: customFaults,
    },
    {
      ids: ['ACTION+repeat'],
      what: 'The one-shot action ACTION is repeated for 3 s',
      page: customFaults,
    },
    {
      ids: ['ACTION+kill'],
      what: 'A kill interrupts the one-shot action ACTION',
      page: customFaults,
    },
    {
      ids: ['ACTION+catch-up'],
      what: 'ACTION runs while a follower catches up, in two rounds (one in the simulator)',
      page: customFaults,
    },
    {
      ids: ['scenario:NAME'],
      what: 'Your [scenario](docs/guides/scenarios.md) NAME runs',
      page: 'docs/guides/scenarios.md',
    },
    {
      ids: ['quiet-power-loss:all'],
      what: 'The clients stop, so that no later sync covers their last write. The power fails at once, and in two further rounds (one in the simulator) after an idle period',
    },
    {
      ids: ['kill+power-loss:all'],
      what: 'The nodes are killed before a sync, restart and accept a few writes, and then lose power. This finds a recovery that takes cached data for durable',
    },
    {
      ids: ['kill+read+power-loss:all'],
      what: 'The nodes are killed before a sync, clients read the interrupted writes, and the power fails before any further write. It needs `--depth all`',
      page: 'docs/reference/disks.md#steps-at-points',
    },
    {
      ids: ['surge+kill:all'],
      what: 'A surge of 6 to 15 seconds triggers compactions that other steps are too short for, and then the nodes are killed. It has 1,000 operations a second, or 300 once the declared events have recurred',
    },
    {
      ids: ['disk-full:all'],
      what: 'The disks [fill up](docs/reference/disks.md#a-full-disk), get space again, and the nodes are killed',
      page: 'docs/reference/disks.md#a-full-disk',
    },
    {
      ids: ['crash-images:SOURCE'],
      what: 'The disks save [images](docs/reference/disks.md#crash-images) of what a power loss would leave at each point that SOURCE leads to. dsp starts the nodes on those at the end',
      page: 'docs/reference/disks.md#crash-images',
    },
    {
      ids: ['first-start'],
      what: 'A node of a new cluster crashes at a point of [its first start](docs/reference/disks.md#the-first-start), and must still come up',
      page: 'docs/reference/disks.md#the-first-start',
    },
    {
      ids: ['unresolved-name:minority'],
      what: 'A minority is down and its [host names do not resolve](docs/reference/sweep-steps.md#names-and-addresses), while another node restarts',
      condition: 'a look-up fails, the restarted node responds, and a write is accepted',
      page: 'docs/reference/sweep-steps.md#names-and-addresses',
    },
    {
      ids: ['storm:all'],
      what: '[Random faults overlap](docs/reference/sweep-steps.md#the-storm), while nodes crash again and again',
      condition: 'one node crashes twice, and nodes crash while another fault is in effect',
      page: 'docs/reference/sweep-steps.md#the-storm',
    },
    {
      ids: ['empty-disk:one'],
      what: 'A node restarts on an empty disk, if the system declares that it `survives` that',
      page: 'docs/reference/disks.md#steps-that-damage-a-disk',
    },
    {
      ids: ['flipped-bit:FILES', 'truncated-file:FILES', 'removed-file:FILES'],
      what: 'One node restarts with [that damage](docs/reference/disks.md#steps-that-damage-a-disk) to FILES, if the system declares that it `survives` that',
      page: 'docs/reference/disks.md#steps-that-damage-a-disk',
    },
    {
      ids: ['new-address:follower'],
      what: 'A follower returns with a new IP address, and a minority of the other nodes is cut off',
      condition: 'a write is accepted while every majority needs the moved node',
      page: 'docs/reference/sweep-steps.md#names-and-addresses',
    },
    {
      ids: ['upgrade:all'],
      what: 'If the system declares a `next` version, one node after the other is killed and started with it. This step is the last',
      condition: 'a write is accepted when every node runs the next version',
      page: 'docs/reference/faults.md#a-rolling-upgrade',
    },
  ],
};
