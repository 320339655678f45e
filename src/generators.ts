/**
 * The building blocks for the `generator` of a custom workload. See
 * docs/guides/custom-workloads.md#generators.
 */
export { any } from './core/generator/any.ts';
export { eachThread } from './core/generator/each-thread.ts';
export { flipFlop } from './core/generator/flip-flop.ts';
export { limit, repeat } from './core/generator/limit.ts';
export { mix } from './core/generator/mix.ts';
export { onThreads } from './core/generator/on-threads.ts';
export { constant, fromFunction, once } from './core/generator/operations.ts';
export { delay, rate, stagger } from './core/generator/pace.ts';
export { perKey } from './core/generator/per-key.ts';
export { andThen, phases, synchronize } from './core/generator/phases.ts';
export { reserve } from './core/generator/reserve.ts';
export { route } from './core/generator/route.ts';
export { cycle, sequence } from './core/generator/sequence.ts';
export { nothing } from './core/generator/step.ts';
export { sleep, timeLimit } from './core/generator/time-limit.ts';
export { filter, map } from './core/generator/transform.ts';
export { untilCompletion, untilOk } from './core/generator/until.ts';
