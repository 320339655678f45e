/** The images of one role, by version. */
import type { Version } from '../../core/seams/runtime.ts';

export interface RoleImage extends Readonly<Record<Version, string>> {
  /** The mount point of each node's disk. */
  readonly dataFolder: string;
}
