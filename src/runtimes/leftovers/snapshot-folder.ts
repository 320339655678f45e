/**
 * The folder in which consecutive runs keep snapshots of their migrated databases. Only runs of
 * processes with a job, such as a migration, use it.
 */
import type { Plan } from '../../core/model/plan.ts';
import { startReaper } from '../reaper.ts';
import { temporaryFolder } from './temporary-folder.ts';

export interface SnapshotFolder extends Disposable {
  /** Creates the folder for the first plan that can use it. */
  pathFor(plan: Plan): string | undefined;
}

export function snapshotFolder(): SnapshotFolder {
  let folder: ReturnType<typeof temporaryFolder> | undefined;
  return {
    pathFor: ({ runtime, roles = [] }) =>
      runtime === 'process' && roles.some(({ job }) => job)
        ? (folder ??= reapedFolder()).path
        : undefined,
    [Symbol.dispose]: () => folder?.[Symbol.dispose](),
  };
}

/**
 * Creates the folder with a reaper, a process that removes it if dsp is killed. A run's own reaper
 * cannot do that, because the folder outlives each run. After `keep`, it stays until a later dsp
 * removes it.
 */
export function reapedFolder(): ReturnType<typeof temporaryFolder> & { keep(): void } {
  const folder = temporaryFolder();
  const reaper = startReaper(import.meta.url, folder);
  let isKept = false;
  return {
    path: folder.path,
    keep: () => void (isKept = true),
    [Symbol.dispose]() {
      reaper.kill('SIGKILL');
      if (!isKept) folder[Symbol.dispose]();
    },
  };
}
