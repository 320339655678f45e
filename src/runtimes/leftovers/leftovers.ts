/**
 * Cleans up after runs whose controller (the dsp process) and reaper (the process that cleans up
 * when the controller dies) were both killed. The next run removes what is recorded; `dsp clean`
 * also removes what has lost its record.
 */
import { messageOf } from '../../core/errors.ts';
import { signalNode } from '../supervisor/group.ts';
import { runTag, signalTagged } from '../supervisor/tags.ts';
import { controllerState, hasControllerEnded } from './controller.ts';
import { abandonedDisks, diskBytes, ownerOfDisks, removeDisks } from './disks.ts';
import { removeHostInterface } from './host-interface.ts';
import { removeEndedLocks } from './lock.ts';
import {
  abandonedRuns,
  liveGroups,
  readRecords,
  removeRecord,
  type RunRecord,
  temporaryFolderOf,
} from './run-record.ts';
import { abandonedFolders, removeFolder } from './temporary-folder.ts';

/** What one run left behind, with a description and a way to remove it. */
export interface Leftover {
  readonly folder: string;
  readonly what: string;
  readonly remove: () => Promise<void> | void;
}

/** All leftovers of earlier runs on this host; `outFolder` is the results folder. */
export function leftOnHost(outFolder: string): Leftover[] {
  const found = recordedLeftovers();
  const others = abandonedDisks(outFolder)
    .filter((disks) => !found.some(({ folder }) => folder === disks))
    .map((folder) => ({ folder, what: describeDisks(folder), remove: () => removeDisks(folder) }));
  return [...found, ...others];
}

/** The folders of recorded runs for which it is unknown whether they have ended. */
export const runsInDoubt = (): string[] =>
  readRecords()
    .filter(({ controller, path }) => controllerState(controller, path) === 'unknown')
    .map(({ folder }) => folder);

/** The leftovers that can be found without searching the results. */
function recordedLeftovers(): Leftover[] {
  const runs = abandonedRuns().map((run) => {
    const groups = liveGroups(run).map(({ what, pid }) => `${what} (${pid})`);
    const inDocker = run.runtime === 'docker' ? ['what it had in Docker'] : [];
    const what = [...groups, describeDisks(run.folder), ...inDocker].join(', ');
    return { folder: run.folder, what, remove: () => removeRun(run) };
  });
  const folders = abandonedFolders().map((folder) => ({
    folder,
    what: 'this temporary folder',
    remove: () => removeFolder(folder),
  }));
  return [...runs, ...folders];
}

function describeDisks(folder: string): string {
  try {
    return `the disks of its nodes (${Math.ceil(diskBytes(folder) / 1e6)} MB)`;
  } catch (thrown) {
    const reason = (thrown as NodeJS.ErrnoException).code ?? messageOf(thrown);
    return `the disks of its nodes (size unknown: ${reason})`;
  }
}

/** Never throws: what cannot be removed is left for the next run. */
export async function removeLeftovers(log: (line: string) => void): Promise<void> {
  for (const { folder, what, remove } of recordedLeftovers()) {
    try {
      await remove();
      log(`removed what ${folder} had left: ${what}`);
    } catch (thrown) {
      log(`what ${folder} had left is not all removed: ${messageOf(thrown)}`);
    }
  }
  removeLeftoverLocks();
}

export const removeLeftoverLocks = (): void => removeEndedLocks(hasControllerEnded);

/** For a reaper, which knows that its controller has ended. */
export const removeLockOf = (controller: string): void =>
  removeEndedLocks((owner) => owner === controller);

/** Removes everything of a run except its results. The record is removed last. */
export async function removeRun(run: RunRecord): Promise<void> {
  removeHostInterface(run);
  for (const { pid } of liveGroups(run)) signalNode(pid, 'SIGKILL');
  if (run.runtime === 'process') signalTagged(runTag(run.path), 'SIGKILL');
  // Remove the disks only if they are still this controller's: in another container, the same path
  // may be the folder of another run.
  if ((ownerOfDisks(run.folder) ?? run.controller) === run.controller) removeDisks(run.folder);
  removeFolder(temporaryFolderOf(run));
  if (run.runtime === 'docker') {
    // Imported here because loading it takes longer than a run of processes needs to start.
    const { connectDocker } = await import('../docker/daemon.ts');
    const { removeResourcesOf } = await import('../docker/leftovers.ts');
    await removeResourcesOf(await connectDocker(), run.runId);
  }
  removeRecord(run);
}
