/** The distinct states in which a power loss can leave a disk. */

export interface CrashState {
  /** What is lost, such as `data-lost` or `torn`. */
  readonly name: string;
  /** What is unsynced, and what of it this state keeps. Equal situations have equal signatures. */
  readonly signature: string;
}

/** The state in which nothing is lost, as after a kill. */
export const allKept = 'all-kept';

/** The state of a power loss that draws what becomes of each file. */
export const randomState = 'random';

/** What ext4 or XFS can leave, the harshest first. */
export const linuxStates = [
  'data-lost',
  'names-lost',
  'all-lost',
  'zeros',
  'torn',
  'reordered',
  'holes',
  'torn-zeros',
  'older-files-lost',
] as const;

/** Whether a file's size or pages have overtaken its earlier writes in this state. */
export const isOutOfOrder = (name: string): boolean =>
  ['zeros', 'reordered', 'holes', 'torn-zeros'].includes(name);

/** With a file pattern: these files lose their unsynced data, and the others keep it. */
export const onlyLostPrefix = 'only-lost:';

/** What only POSIX allows. */
export const posixStates = ['unsynced-folders-lost', 'names-reordered', 'torn-at-byte'] as const;

export type CrashStateName =
  | (typeof linuxStates)[number]
  | (typeof posixStates)[number]
  | typeof allKept;

export const isCrashState = (name: string): boolean =>
  [...linuxStates, ...posixStates, allKept].includes(name) || name.startsWith(onlyLostPrefix);

const statesWithDebris = new Set([
  'zeros',
  'torn',
  'holes',
  'reordered',
  'torn-zeros',
  'torn-at-byte',
]);

/** A recovery may pass over the debris of such a state, and append behind it. */
export const leavesDebris = (state: string): boolean => statesWithDebris.has(state);
