/** Ends a node after an error that it cannot recover from. */
import { exitStatus, messageOf } from '../../src/core/errors.ts';
import type { Env } from '../sdk/env.ts';

/** Exits after a disk failure or a bug in the program. A restart recovers from the disk. */
export function exitAfterError(env: Env, error: unknown): void {
  env.log(`stopping after an error: ${messageOf(error)}`);
  env.exit(exitStatus.harness);
}
