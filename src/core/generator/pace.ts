/**
 * Limits the rate of operations. These generators only delay operations, so their sequence does not
 * change.
 *
 * `rate` and `stagger` keep to a schedule: after a late operation, the next one is due as if it had
 * been on time. Otherwise every late timer would lower the rate. A delay of more than a second is
 * not made up for, because minutes of waiting behind a partition would end in one burst. `delay`
 * has no schedule: it counts from the previous operation.
 */
import type { Random } from '../random.ts';
import type { Generator } from '../seams/generator.ts';
import { nsPerSecond } from '../time.ts';
import { updateChild, operationStep, pending } from './step.ts';

/** Exactly `opsPerSec` operations a second, all threads together. */
export function rate(opsPerSec: number, generator: Generator): Generator {
  const intervalNs = intervalOf(opsPerSec);
  return paced({ intervalNs: () => intervalNs, latenessNsMax: nsPerSecond }, { generator, n: 0 });
}

/**
 * `exponential`: a Poisson process, like many independent clients. `uniform`: intervals from 0 to
 * twice the mean.
 */
export type StaggerShape = 'exponential' | 'uniform';

/**
 * `opsPerSec` operations a second on average, all threads together, at intervals drawn from the
 * seed.
 */
export function stagger(
  random: Random,
  opsPerSec: number,
  generator: Generator,
  shape: StaggerShape = 'exponential',
): Generator {
  const meanNs = intervalOf(opsPerSec);
  const intervalNs = (n: number): number => {
    const fraction = random.fork(String(n)).fraction();
    return shape === 'uniform' ? 2 * meanNs * fraction : -Math.log(1 - fraction) * meanNs;
  };
  return paced({ intervalNs, latenessNsMax: nsPerSecond }, { generator, n: 0 });
}

/** At least `seconds` between one operation and the next. */
export function delay(seconds: number, generator: Generator): Generator {
  const intervalNs = seconds * nsPerSecond;
  return paced({ intervalNs: () => intervalNs, latenessNsMax: 0 }, { generator, n: 0 });
}

function intervalOf(opsPerSec: number): number {
  if (!(opsPerSec > 0 && opsPerSec < Number.POSITIVE_INFINITY))
    throw new RangeError(`a rate of ${opsPerSec} operations a second cannot be kept`);
  return nsPerSecond / opsPerSec;
}

interface Pace {
  /** The interval after the n-th operation. */
  intervalNs(n: number): number;
  /** How far the schedule may lag behind the clock. Any further delay is not made up for. */
  readonly latenessNsMax: number;
}

interface Paced {
  readonly generator: Generator;
  /** The number of operations so far. */
  readonly n: number;
  /** When the next operation is due. The first is due at the first call of `step`. */
  readonly dueNs?: number;
}

/** Holds each operation of `state.generator` back until it is due, unless it has `atOnce`. */
function paced(pace: Pace, state: Paced): Generator {
  const { generator, n } = state;
  const self: Generator = {
    step(context) {
      const { timeNs } = context;
      const dueNs = state.dueNs ?? timeNs;
      const step = generator.step(context);
      switch (step.kind) {
        case 'done':
          return step;
        case 'pending':
          return pending(
            step.next === generator && dueNs === state.dueNs
              ? self
              : paced(pace, { generator: step.next, n, dueNs }),
            step.untilNs === undefined ? undefined : Math.max(step.untilNs, dueNs),
          );
        case 'operation':
          if (timeNs < dueNs && step.operation.atOnce !== true) return pending(self, dueNs);
          return operationStep(
            step.operation,
            paced(pace, {
              generator: step.next,
              n: n + 1,
              dueNs: Math.max(dueNs, timeNs - pace.latenessNsMax) + pace.intervalNs(n),
            }),
          );
      }
    },
    update: (context, entry) =>
      updateChild(self, generator, context, entry, (next) =>
        paced(pace, { ...state, generator: next }),
      ),
  };
  return self;
}
