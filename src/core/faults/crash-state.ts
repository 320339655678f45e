/** The distinct states in which a power loss can leave a disk. */

export interface CrashState {
  /** What is lost, such as `data-lost` or `torn`. */
  readonly name: string;
  /** What is unsynced, and what of it this state keeps. Equal situations have equal signatures. */
  readonly signature: string;
}

/** The state in which nothing is lost, as after a kill. */
export const allKept = 'all-kept';
