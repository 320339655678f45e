/** Runs the same generator independently on every thread. */
import type { Generator } from '../seams/generator.ts';
import { perThread } from './per-thread.ts';

/** A copy of `generator` for each thread, which sees only that thread. Done when all copies are. */
export const eachThread = (generator: Generator): Generator =>
  perThread({ begin: () => generator, first: 'longest-free' });
