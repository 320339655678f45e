/**
 * How a node was started on a disk, saved beside the disk's image for the script of a kept disk.
 * Nothing in it is redacted, so it stays in the run's temporary folder.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface NodeStart {
  /** For a container, the arguments of its entrypoint. */
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly workingFolder?: string | undefined;
  /** The paths at which the node saw its disk and its temporary folder. */
  readonly dataFolder: string;
  readonly temporaryFolder: string;
  readonly temporaryFiles?: Readonly<Record<string, string>> | undefined;
  /** Only for a process. */
  readonly listenHost?: string;
  readonly mounts: readonly StartMount[];
  readonly container?: ContainerStart;
}

export interface ContainerStart {
  readonly image: string;
  readonly hostname: string;
  /** Absent for the image's own. */
  readonly entrypoint?: readonly string[] | undefined;
  readonly user?: string | undefined;
}

/** `path` is relative to the disk. A `foreign` folder was not on the disk, so no image has it. */
export type StartMount = { readonly target: string } & (
  | { readonly content: 'disk'; readonly path: string }
  | { readonly content: 'copy' | 'read-only'; readonly source: string }
  | { readonly content: 'foreign' }
);

const ending = '.start';

/** Never throws: a run does not depend on its images. */
export function saveStart(folder: string, timeNs: number, start: NodeStart | undefined): void {
  try {
    if (start) writeFileSync(join(folder, `${timeNs}${ending}`), JSON.stringify(start));
  } catch {
    // The disk is kept without a script.
  }
}

/** The last start until `timeNs`. */
export function readStart(folder: string, timeNs = Infinity): NodeStart | undefined {
  const last = (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith(ending))
    .map((name) => Number(name.slice(0, -ending.length)))
    .toSorted((a, b) => a - b)
    .findLast((each) => each <= timeNs);
  if (last === undefined) return undefined;
  try {
    return JSON.parse(readFileSync(join(folder, `${last}${ending}`), 'utf8')) as NodeStart;
  } catch {
    // A full disk has cut it off.
    return undefined;
  }
}
