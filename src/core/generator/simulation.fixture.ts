/** Helpers for the tests of generators: run one, and summarize the result. */
import { isDeepStrictEqual } from 'node:util';
import type { Entry } from '../history/entry.ts';
import { type Random, seededRandom } from '../random.ts';
import { fail, info, ok } from '../seams/client.ts';
import type { Generator, OperationSpec, Step } from '../seams/generator.ts';
import { nsPerMs, nsPerSecond } from '../time.ts';
import { constant, fromFunction } from './operations.ts';
import { type SimulatedResponse, simulate, type Simulated, type Simulation } from './simulate.ts';

export const random = seededRandom('generator-tests');

export const op = (f: string, value: unknown = null): OperationSpec => ({ f, value });

/** `f` endlessly, with values 0, 1, 2 … */
export const counted = (f: string): Generator => fromFunction(random, (_, n) => op(f, n));

export const forever = (f: string): Generator => constant(op(f));

/** Runs the generator, by default on three client threads. */
export const run = (generator: Generator, options: Partial<Simulation> = {}): Simulated =>
  simulate({ clientThreads: 3, ...options, generator });

export const invocations = ({ history }: Simulated): Entry[] =>
  history.entries.filter((entry) => entry.type === 'invoke');

export const functions = (simulated: Simulated): string =>
  invocations(simulated)
    .map((entry) => entry.f)
    .join(' ');

export const secondsOf = (entry: Entry): number => entry.timeNs / nsPerSecond;

/** Random outcomes after 0 to 100 ms, often several at the same moment. */
export function randomResponse(operation: OperationSpec, random: Random): SimulatedResponse {
  const latencyNs = random.pick([0, 1, random.integer(0, 100 * nsPerMs)]);
  const completion = random.pick([ok(operation.value), ok(1), fail('refused'), info('timeout')]);
  return { latencyNs, completion };
}

/** The same generator, but throws if two calls of `step` give different results. */
export function checkedForPurity(generator: Generator): Generator {
  return {
    step(context) {
      const first = generator.step(context);
      const second = generator.step(context);
      if (!isDeepStrictEqual(comparable(first), comparable(second)))
        throw new Error(`asked twice: ${JSON.stringify([comparable(first), comparable(second)])}`);
      return first.kind === 'done' ? first : { ...first, next: checkedForPurity(first.next) };
    },
    update: (context, entry) => checkedForPurity(generator.update(context, entry)),
  };
}

const comparable = (step: Step) =>
  step.kind === 'operation' ? step.operation : step.kind === 'pending' ? step.untilNs : step.kind;
