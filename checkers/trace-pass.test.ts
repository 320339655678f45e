import { describe, expect, test } from 'vitest';
import { event, traceFrom, type Untimed } from '../nodes/patterns/trace.fixture.ts';
import { eventInvariant, held, type Invariant, violated } from '../src/core/seams/invariant.ts';
import { TornTrace, type Trace, type TraceEventName } from '../src/core/model/trace.ts';
import { judgeTraces } from './trace-pass.ts';

const started = event('n1', 'started', { incarnation: 1 });
const refused = event('n1', 'refused', { reason: 'no' });

/** Violated by the first event that it reads. */
const never = (name: string, ...reads: readonly TraceEventName[]) =>
  eventInvariant({
    name,
    description: 'nothing happens',
    reads,
    begin: () => ({
      onEvent: (each) => violated(each.event, [each]),
      atEnd: () => held('nothing happened'),
    }),
  });

/** Counts how often the events are read. */
function counted(...events: readonly Untimed[]) {
  const trace = traceFrom(...events);
  const passes: string[] = [];
  const of: Trace['of'] = (...names) => {
    passes.push(names.join(' '));
    return trace.of(...names);
  };
  return { trace: { of }, passes };
}

const judge = (trace: Trace, ...invariants: readonly Invariant[]) =>
  Object.fromEntries(
    [...judgeTraces(invariants, { trace, healedNs: () => undefined })].map(([name, outcome]) => [
      name,
      outcome instanceof Error ? outcome.message : outcome.kind,
    ]),
  );

describe('invariants of one run', () => {
  test('share one pass over its traces, and each gets only the events that it reads', () => {
    const { trace, passes } = counted(started);
    const a = never('a', 'started');
    const b = never('b', 'refused');
    expect(judge(trace, a, b)).toEqual({ a: 'violated', b: 'held' });
    expect(passes).toEqual(['started refused']);
  });

  test('that judge whole traces read them by themselves', () => {
    const { trace, passes } = counted(started, refused);
    const whole: Invariant = { ...never('whole', 'refused') };
    delete whole.begin;
    expect(judge(trace, never('a', 'started'), whole)).toEqual({
      a: 'violated',
      whole: 'violated',
    });
    expect(passes).toEqual(['started', 'refused']);
  });

  test('do not concern each other where one throws', () => {
    const wrong = eventInvariant({
      ...never('wrong', 'started'),
      begin: () => ({
        onEvent: () => {
          throw new Error('a mistake');
        },
        atEnd: () => held(''),
      }),
    });
    expect(judge(traceFrom(started), wrong, never('a', 'started'))).toEqual({
      wrong: 'a mistake',
      a: 'violated',
    });
  });

  test('are undecided by a damaged event only where they read its kind', () => {
    const damaged = new TornTrace('line 1 is not a complete event', 0, false, 'started');
    const trace: Trace = {
      of: (...names) => {
        if ((names as readonly string[]).includes('started')) throw damaged;
        return traceFrom(refused).of(...names);
      },
      *withErrors() {
        yield damaged;
        yield* traceFrom(refused).of('refused');
      },
    };
    expect(judge(trace, never('a', 'started'), never('b', 'refused'))).toEqual({
      a: 'line 1 is not a complete event',
      b: 'violated',
    });
  });
});
