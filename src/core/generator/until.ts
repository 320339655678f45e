/** Repeats operations until one has the expected result. */
import type { Entry, ProcessId } from '../history/entry.ts';
import type { Generator } from '../seams/generator.ts';
import { nothing, mapNext } from './step.ts';

/** `generator` until one of its own operations is `ok`. */
export const untilOk = (generator: Generator): Generator =>
  untilCompletion(({ type }) => type === 'ok', generator);

/**
 * `generator` until one of its own operations has a completion that `isLast` accepts. Completions
 * of other operations do not count. Its own operations are recognised by their invocations: after
 * `step` returned an operation, the next entry is its invocation.
 */
export const untilCompletion = (
  isLast: (entry: Entry) => boolean,
  generator: Generator,
): Generator => until(isLast, { generator, emitted: false, open: [] });

interface UntilState {
  readonly generator: Generator;
  /** `step` has returned an operation, and its invocation is the next entry. */
  readonly emitted: boolean;
  /** The processes of its own open operations. */
  readonly open: readonly ProcessId[];
}

function until(isLast: (entry: Entry) => boolean, state: UntilState): Generator {
  const { generator, emitted, open } = state;
  const self: Generator = {
    step: (context) =>
      mapNext(generator.step(context), (next, taken) =>
        until(isLast, { generator: next, emitted: taken, open }),
      ),
    update(context, entry) {
      const { process, type } = entry;
      const isOwnOperation = open.includes(process);
      if (isOwnOperation && type !== 'invoke' && isLast(entry)) return nothing;
      const next = generator.update(context, entry);
      if (emitted && type === 'invoke')
        return until(isLast, { generator: next, emitted: false, open: [...open, process] });
      if (isOwnOperation)
        return until(isLast, {
          generator: next,
          emitted,
          open: open.filter((each) => each !== process),
        });
      return next === generator ? self : until(isLast, { ...state, generator: next });
    },
  };
  return self;
}
