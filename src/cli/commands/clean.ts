/**
 * `dsp clean`: removes what was left behind by runs whose dsp process is gone. Active runs are not
 * touched.
 *
 * A run also records the faults that it injects into external clusters, with commands to undo them.
 * Those that remain are only listed, because commands that come from a file are never executed.
 */
import { resolve } from 'node:path';
import { Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { print, printMessage } from '../output.ts';
import { resultsFolder } from '../results-folder.ts';
import { outFlag } from '../run-argument.ts';
import { exitStatus, messageOf } from '../../core/errors.ts';
import type { DockerResource } from '../../runtimes/docker/leftovers.ts';
import type { Leftover } from '../../runtimes/leftovers/leftovers.ts';
import { summaries } from './summaries.ts';

export class Clean extends DspCommand {
  static override summary = summaries.clean;
  static override examples = ['dsp clean', 'dsp clean --dry-run'];
  static override flags = {
    'dry-run': Flags.boolean({ summary: 'print what would be removed, and remove nothing' }),
    undone: Flags.boolean({
      summary: 'forget the faults that runs left on running clusters: you have undone them',
      exclusive: ['dry-run'],
    }),
    out: outFlag,
  };

  override async run(): Promise<number> {
    const { flags } = await this.parse(Clean);
    const host = await import('../../runtimes/leftovers/leftovers.ts');
    const { refuseFile } = await import('../../store/run-folder.ts');
    const results = await resultsFolder(flags);
    refuseFile(results);
    const onHost = host.leftOnHost(resolve(results));
    const inDocker = await leftInDocker();
    const left = [...onHost, ...inDocker.left];
    for (const folder of new Set([...host.runsInDoubt(), ...inDocker.inDoubt]))
      printMessage(
        `${folder}: skipped, because its run may be active on another host or in a container`,
      );
    const records = await import('../../runtimes/leftovers/undo-record.ts');
    if (!flags['dry-run']) records.removeEmptyRecords();
    const unfinished = records.unfinishedRecords();
    if (left.length + unfinished.length === 0) print('nothing was left behind');
    let status: number = exitStatus.valid;
    if (flags.undone) {
      for (const record of unfinished) {
        records.removeUndoRecord(record);
        print(`${record.folder}: forgot ${record.faults.map(({ name }) => name).join(', ')}`);
      }
    } else if (unfinished.length > 0) {
      print(records.undoLines(unfinished));
      status = exitStatus.environment;
    }
    for (const { folder, what, remove } of left) {
      try {
        if (!flags['dry-run']) await remove();
        print(`${folder}: ${flags['dry-run'] ? 'would remove' : 'removed'} ${what}`);
      } catch (thrown) {
        printMessage(`${folder}: ${what} cannot be removed: ${messageOf(thrown)}`);
        status = exitStatus.environment;
      }
    }
    if (!flags['dry-run']) host.removeLeftoverLocks();
    return status;
  }
}

interface LeftInDocker {
  readonly left: readonly Leftover[];
  /** The folders of runs that may or may not have ended. */
  readonly inDoubt: readonly string[];
}

/**
 * Finds the Docker resources of ended runs, by run folder. If the daemon is missing or refuses
 * access, it prints why and returns nothing.
 */
async function leftInDocker(): Promise<LeftInDocker> {
  const { connectDocker } = await import('../../runtimes/docker/daemon.ts');
  const { removeResources, resourcesOf } = await import('../../runtimes/docker/leftovers.ts');
  const { label, runStateOf } = await import('../../runtimes/docker/labels.ts');
  try {
    const resources = await resourcesOf(await connectDocker());
    const { ended = [], unknown = [] } = Object.groupBy(resources, ({ labels }) =>
      runStateOf(labels),
    );
    const folderOf = ({ labels }: DockerResource): string => labels[label.folder] ?? 'a run';
    const left = [...Map.groupBy(ended, folderOf)].map(([folder, runResources]) => ({
      folder,
      what: runResources.map(({ kind, name }) => `${kind} ${name}`).join(', '),
      remove: () => removeResources(runResources),
    }));
    return { left, inDoubt: unknown.map(folderOf) };
  } catch (thrown) {
    printMessage(`Docker was skipped: ${messageOf(thrown)}`);
    return { left: [], inDoubt: [] };
  }
}
