/**
 * The crash images that have failed, until they are judged. Each becomes a further cluster of its
 * sweep, whose history is that of the first up to the image, and then that of the trial (ADR 48).
 */
import { cpSync, mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { Entry, HistoryHeader } from '../../core/history/entry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { reapedFolder } from '../../runtimes/leftovers/snapshot-folder.ts';
import { nodeFolder } from '../../runtimes/nodes.ts';
import { openHistoryWriter } from '../../store/history-writer.ts';
import { appendLaunch, readLaunches } from '../../store/launches.ts';
import { rawPathOf } from '../../store/raw-logs.ts';
import { runFiles } from '../../store/run-folder.ts';

export interface Branch {
  readonly plan: Plan;
  readonly header: HistoryHeader;
  readonly entries: readonly Entry[];
  /** False if it may turn out to be only a warning, as the exit of a node that was restarted. */
  readonly isViolation: boolean;
  /** Temporary. It has the trial's logs as a run's folder does, and its image in `disks`. */
  readonly folder: string;
  /** The folder of the cluster that has recorded the image. */
  readonly recordedIn: string;
}

export class Branches implements Disposable {
  readonly unjudged: Branch[] = [];
  #parent: ReturnType<typeof reapedFolder> | undefined;

  newFolder(): string {
    this.#parent ??= reapedFolder();
    return mkdtempSync(join(this.#parent.path, 'trial-'));
  }

  [Symbol.dispose](): void {
    this.#parent?.[Symbol.dispose]();
  }
}

/** Leaves in `folder` what a run with this history would have recorded. */
export async function writeBranch(
  branch: Branch,
  folder: string,
  redacted: (entry: Entry) => Entry,
  imageFolderOf: (node: string) => string,
): Promise<void> {
  await using writer = openHistoryWriter(join(folder, runFiles.history), branch.header);
  for (const entry of branch.entries) writer.append(redacted(entry));
  for (const node of topologyOf(branch.plan).nodes) {
    mkdirSync(nodeFolder(folder, node), { recursive: true });
    for (const launch of readLaunches(branch.recordedIn, node))
      if (!launch.isNext) appendLaunch(folder, node, launch);
    cpSync(nodeFolder(branch.folder, node), rawPathOf(nodeFolder(folder, node)), {
      recursive: true,
    });
    cpSync(join(branch.folder, runFiles.disks, node), imageFolderOf(node), {
      recursive: true,
      // The image names its pool, which is large and can stay where it is.
      filter: (path) => !path.endsWith('/pool'),
    });
  }
}
