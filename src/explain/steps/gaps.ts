/** What a sweep lists as not tested although it has no step for it. */
import { kindOf, parsePlainId } from '../../core/model/step-id.ts';
import { topicOf } from '../explanation.ts';

const descriptions: Readonly<Record<string, readonly [what: string, next: string, page: string]>> =
  {
    audit: [
      'Old keys were not read back after each step, because the workload has no read for that',
      'Use a workload that reads single keys, or give yours a `finalRead`.',
      'docs/reference/sweep-steps.md#what-the-audit-checks',
    ],
    'crash-point': [
      'A crash point is the moment just before or after one kind of call to one kind of file. A sweep tries the likeliest, and none if dsp cannot serve the disks or no node wrote to one',
      '`--depth all` tries every point. If none was tried, make the server keep its data in `dataFolder`, and check the privileges with `dsp doctor`.',
      'docs/guides/disks.md#points-and-their-states',
    ],
    'crash-state': [
      'A crash state is what a power loss at a crash point leaves of the changes that were not synced. A sweep tries the likeliest',
      '`--depth all` tries every point in every state. `dsp explain states` lists their names.',
      'docs/reference/disks.md#what-a-power-loss-leaves',
    ],
    'outside-state': [
      'A write survived although it was on none of the disks, so a power loss could not have lost any',
      'Keep all data in `dataFolder`, including logs of writes and backups that a node restores automatically.',
      'docs/reference/disks.md#data-outside-the-disks',
    ],
    'outside-control': [
      'dsp could not check that the nodes keep their data on the disks, where a power loss reaches it',
      'Read the reason, and check that the server keeps all its data in `dataFolder`.',
      'docs/reference/disks.md#data-outside-the-disks',
    ],
    reboot: [
      'A power loss kept some state of the machine that a real reboot would reset',
      'Read the reason, and check that recovery does not rely on that state.',
      'docs/reference/disks.md#the-machine-after-a-power-loss',
    ],
    snapshot: [
      'dsp cannot tell whether a follower ever needed a snapshot to catch up',
      'Declare the events `snapshot-taken` and `snapshot-installed`.',
      'docs/reference/sweep-steps.md#steps',
    ],
    'bad-disks': [
      'The disks were not damaged, failed or filled at random, because a node may refuse to run on such a disk',
      'Run `dsp test` with the nemeses that the result names.',
      'docs/reference/faults.md#disk-faults',
    ],
    'copied-folders': [
      'A mounted folder of the project is copied, and gets no disk faults',
      'If a node keeps data there, mount a named volume.',
      'docs/reference/disks.md',
    ],
    'posix-disk': [
      'Power losses left only what ext4 or XFS can leave, and not all that POSIX allows',
      'If you support other file systems, add `--option disk.model=posix`.',
      'docs/reference/disks.md#what-a-power-loss-leaves',
    ],
    'unordered-disk': [
      'Power losses left no zeros, holes or reordered writes, because `disk.model` is `ordered`',
      'Run with `--option disk.model=linux`.',
      'docs/reference/disks.md#ordered-writes',
    ],
    'torn-writes': [
      'The writes were too small to be torn by a power loss',
      'Use larger values, with `--option load.value-bytes=4096`.',
      'docs/reference/disks.md#large-values',
    ],
    'mapped-writes': [
      'Writes through mmap have no crash points, because the disk sees them only when they are synced',
      'Nothing changes that. The points of their syncs are still tried.',
      'docs/reference/disks.md#syncs-and-file-features',
    ],
    'first-start-scripts': [
      "Calls that a script or tool makes during a node's first start got no crashes",
      'Only the calls of the server are tried, so review the script by hand.',
      'docs/reference/disks.md#the-first-start',
    ],
    'other-workloads': [
      'The system offers calls that the workload does not make',
      'Run a sweep with the workload that the result names.',
      'docs/reference/workloads.md',
    ],
    'client-steps': [
      'A command is the load, so the steps that direct single requests did not run: crash points, staged elections, catch-ups, full and damaged disks, and scenarios',
      'Give the system a client, and run a sweep without a command.',
      'docs/guides/command-load.md#limits',
    ],
    'other-faults': [
      'Some nemeses have no step in this sweep',
      'Name them in `dsp test --nemesis`.',
      'docs/reference/faults.md',
    ],
    failover: [
      "A service's sweep does not make connections to a database read-only, because most services fail that",
      'Run `dsp test --nemesis failover`.',
      'docs/reference/faults.md#injected-errors',
    ],
    silent: [
      "A service's sweep does not let connections go silent without closing, because most services fail that",
      'Run `dsp test --nemesis vanish --option vanish.connections=silent`.',
      'docs/reference/faults.md#a-host-that-vanishes',
    ],
  };

const named = topicOf(
  'gaps',
  Object.entries(descriptions).map(([name, [what, next, page]]) => ({
    name,
    kind: 'gap in a sweep',
    what,
    facts: [
      ['result', 'It is listed as not tested, and does not change the verdict.'],
      ['next', next],
    ],
    page,
  })),
);

/** The gaps of a service end in a role, as in `failover:db`. */
export const gaps = {
  ...named,
  explain(name: string) {
    const kind = kindOf(parsePlainId(name));
    return named.explain(kind === 'failover' || kind === 'silent' ? kind : name);
  },
};
