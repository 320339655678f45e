/** The folder in which consecutive runs keep their migrated databases. */
import type { Plan } from '../../core/model/plan.ts';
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
        ? (folder ??= temporaryFolder()).path
        : undefined,
    [Symbol.dispose]: () => folder?.[Symbol.dispose](),
  };
}
