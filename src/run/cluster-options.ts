/** The settings of a cluster that depend on the caller, not on the plan. */
import type { ClusterSpec } from '../core/seams/runtime.ts';

export type ClusterOptions = Pick<
  ClusterSpec,
  | 'runFolder'
  | 'keepDisks'
  | 'imageFolderOf'
  | 'snapshots'
  | 'sharesHost'
  | 'onPrivateWrites'
  | 'coverage'
  | 'storage'
  | 'warn'
  | 'firstStartCrash'
>;
