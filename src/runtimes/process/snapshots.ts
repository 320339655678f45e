/**
 * Snapshots the SQL databases after their migration jobs, so that later runs of the same command
 * start from a copy and skip the jobs.
 *
 * That is correct only if the copy has all effects of the jobs, and none of other nodes. A job that
 * also fills Redis or writes a key to a shared volume runs every time.
 */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { messageOf } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { cleanExit } from '../../core/model/node-exit.ts';
import { addressAt, roleAt } from '../../core/model/roles.ts';
import { redactor } from '../../redaction/current.ts';
import type { ClusterSpec, Links } from '../../core/seams/runtime.ts';
import { hostDate } from '../../core/time.ts';
import { assertionsFolder } from '../assertions/real-nodes.ts';
import type { ServedDisks } from '../disks/served/disks-of-servers.ts';
import type { PrivateFiles } from '../files/private-files.ts';
import { sharedState } from '../files/shared-state.ts';
import { launchSpec, trialPlacement } from '../launch-spec.ts';
import { removeFolder } from '../leftovers/temporary-folder.ts';
import type { Launch, RunningNode } from '../running-node.ts';
import { dataFolderOf } from './commands.ts';
import { type Migration, migrationOf } from './migration.ts';

interface Host {
  readonly links: Links;
  readonly files: PrivateFiles;
  readonly disks: ServedDisks | undefined;
  readonly isolated: boolean;
}

/** `variables` are added to the node's environment. */
export type LaunchWith = (
  node: NodeId,
  variables?: Readonly<Record<string, string>>,
) => Promise<RunningNode>;

/** Snapshots expire, because seeded rows age, such as a token that is valid for an hour. */
const ageMsMax = 600_000;

/**
 * Wraps `launch`. If a recent snapshot exists, the jobs are skipped and the databases start from
 * it. Otherwise the jobs run, and a snapshot is saved.
 */
export function withSnapshots(spec: ClusterSpec, host: Host, launch: LaunchWith): Launch {
  const { snapshots } = spec;
  const migration = snapshots === undefined ? undefined : migrationOf(spec, host.isolated);
  if (snapshots === undefined || migration === undefined) return (node) => launch(node);
  const folder = join(snapshots, keyOf(spec, migration, snapshots));
  const savedMs = fs.statSync(folder, { throwIfNoEntry: false })?.mtimeMs ?? -Infinity;
  if (hostDate().getTime() - savedMs > ageMsMax) {
    // Remove all older snapshots. They would pile up if a job gets the seed, because its key then
    // differs in each run.
    for (const name of fs.readdirSync(snapshots)) removeFolder(join(snapshots, name));
    return launchAndSave({ spec, ...host, ...migration }, folder, launch);
  }
  const { jobs, databases } = migration;
  spec.warn?.(
    `${jobs.join(', ')}: skipped, using an earlier run's snapshot of ${databases.join(', ')}`,
  );
  // Only a database's first start gets the snapshot. A disk that is emptied later loses the
  // migrations, as it does in a single run.
  const unstarted = new Set(databases);
  return async (node) =>
    jobs.includes(node)
      ? skippedJob(node)
      : launch(node, unstarted.delete(node) ? { DSP_SNAPSHOT: join(folder, node) } : {});
}

/** Hashes everything that determines the snapshot's content. */
function keyOf(spec: ClusterSpec, { jobs, databases }: Migration, folder: string): string {
  const launches = [...jobs, ...databases].map((node) => [
    node,
    launchSpec(spec, node, trialPlacement(spec, node, 'process', folder)),
  ]);
  const inputs = [spec.system.name, spec.topology.nodes, spec.options, launches];
  return createHash('sha256').update(JSON.stringify(inputs)).digest('hex');
}

const skippedJob = (node: NodeId): RunningNode => ({
  address: addressAt(node, undefined),
  ended: Promise.resolve(cleanExit),
  state: async () => 'dead',
  signal: async (name = 'SIGTERM') => name,
  async kill() {},
  async pause() {},
  async resume() {},
});

type Observed = Host & Migration & { readonly spec: ClusterSpec };

/**
 * Wraps `launch` to save the snapshot. The last job's exit is reported only after the copy, so that
 * the services which wait for it cannot change the databases first.
 */
function launchAndSave(observed: Observed, folder: string, launch: Launch): Launch {
  const { spec, jobs, databases, databasesOf, files, disks } = observed;
  const running = new Map<NodeId, RunningNode>();
  // Each database's settings before its first job. `flush` writes a database's data to its files
  // and returns its settings. The snapshot is refused if a job has changed them.
  const settingsBefore = new Map<NodeId, Promise<string>>();
  const unfinished = new Set(jobs);
  const flush = (node: NodeId) => roleAt(spec, node).stepped!.flush!(running.get(node)!.address);
  const listFiles = async () => files.layout && sharedState(files.layout, jobs);
  const filesBefore = listFiles().catch(() => undefined);
  const save = async (): Promise<void> => {
    if ((await listFiles()) !== (await filesBefore))
      throw new Error('files changed that other nodes share');
    await refuseOtherEffects(observed);
    fs.mkdirSync(`${folder}.new`);
    for (const node of databases) {
      if ((await flush(node)) !== (await settingsBefore.get(node)))
        throw new Error(`the settings of ${node} changed`);
      const paths = [join(dataFolderOf(spec, node), 'db'), join(`${folder}.new`, node)];
      const [file, ...args] = [
        ...(disks?.of(node).prefix ?? []),
        'cp',
        '-R',
        '--sparse=always',
        ...paths,
      ];
      await running.get(node)!.pause();
      await using _ = { [Symbol.asyncDispose]: () => running.get(node)!.resume() };
      await execa(file!, args, { stdin: 'ignore' });
    }
    await refuseOtherEffects(observed);
    fs.renameSync(`${folder}.new`, folder);
  };
  const giveUp = (why: unknown): void =>
    spec.warn?.(
      `${jobs.join(', ')}: no snapshot for later runs: ${redactor().text(messageOf(why))}`,
    );
  return async (node) => {
    for (const database of databasesOf.get(node) ?? []) {
      if (!settingsBefore.has(database)) settingsBefore.set(database, flush(database));
      await settingsBefore.get(database)!.catch(() => {}); // `save` reports it.
    }
    const started = await launch(node);
    running.set(node, started);
    if (!jobs.includes(node)) return started;
    const ended = started.ended.then(async (status) => {
      if (status === cleanExit && unfinished.delete(node) && unfinished.size === 0)
        await save().catch(giveUp);
      return status;
    });
    return {
      ...started,
      ended,
      kill: async () => void (await Promise.all([started.kill(), ended])),
    };
  };
}

/**
 * Throws if a job connected to anything but its databases, another node connected to those, or a
 * job made assertions.
 */
async function refuseOtherEffects({ spec, links, jobs, databases }: Observed): Promise<void> {
  const { nodes } = spec.topology;
  for (const from of nodes)
    for (const to of nodes.filter((each) => each !== from))
      // Only connections from a job to a database, or between two other nodes, are allowed.
      if (
        jobs.includes(from) !== databases.includes(to) &&
        (await links.wasUsed({ from, to }, 'blackhole'))
      )
        throw new Error(`${from} connected to ${to}`);
  for (const job of jobs) {
    const cwd = assertionsFolder(spec.runFolder, job);
    const hasRecords = (name: string) => fs.readFileSync(join(cwd, name)).includes('{');
    if (fs.globSync('*.jsonl', { cwd }).some(hasRecords)) throw new Error(`${job} has assertions`);
  }
}
