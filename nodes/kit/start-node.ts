/** The common start of all our node programs: counts the start, and refuses a damaged disk. */
import { exitStatus } from '../../src/core/errors.ts';
import type { Env } from '../sdk/env.ts';
import { DiskDamaged } from '../sdk/small-file.ts';
import { nextIncarnation } from './incarnation.ts';

/** Exits if `start` throws `DiskDamaged`. */
export async function startDemoNode(
  env: Env,
  start: (incarnation: number) => Promise<void>,
): Promise<void> {
  const incarnation = await nextIncarnation(env.files);
  env.trace('started', { incarnation });
  try {
    await start(incarnation);
  } catch (error) {
    if (!(error instanceof DiskDamaged)) throw error;
    env.trace('refused', { reason: error.message });
    env.log(`refused to start: ${error.message}`);
    env.exit(exitStatus.data);
  }
}
