import { describe, expect, test } from 'vitest';
import { fail, info, ok } from '../seams/client.ts';
import { nsPerMs } from '../time.ts';
import { any } from './any.ts';
import { eachThread } from './each-thread.ts';
import { limit } from './limit.ts';
import { rate } from './pace.ts';
import { forever, functions, invocations, run } from './simulation.fixture.ts';
import { untilCompletion, untilOk } from './until.ts';

describe('until ok', () => {
  test('tries again after fail and info, and stops at the first ok', () => {
    const completions = [fail('refused'), info('timeout'), fail('refused'), ok()];
    const simulated = run(untilOk(forever('a')), {
      clientThreads: 1,
      respond: (_, __, n) => ({ latencyNs: nsPerMs, completion: completions[n]! }),
    });
    expect(functions(simulated)).toBe('a a a a');
    expect(simulated.ended).toBe('done');
  });

  test('does not stop without an ok', () => {
    const simulated = run(untilOk(forever('a')), {
      respond: () => ({ latencyNs: nsPerMs, completion: fail('refused') }),
      operationsMax: 100,
    });
    expect(invocations(simulated)).toHaveLength(100);
  });

  test('ignores an ok of another generator, even on a thread that it used', () => {
    const both = any(untilOk(rate(100, limit(50, forever('mine')))), limit(50, forever('theirs')));
    const simulated = run(both, {
      respond: ({ f }) => ({
        latencyNs: nsPerMs,
        completion: f === 'mine' ? fail('refused') : ok(),
      }),
    });
    expect(invocations(simulated).filter((entry) => entry.f === 'mine')).toHaveLength(50);
  });

  test('each thread stops at its own ok', () => {
    const simulated = run(eachThread(untilOk(forever('a'))), {
      respond: (_, __, n) => ({ latencyNs: nsPerMs, completion: n < 3 ? fail('refused') : ok() }),
    });
    expect(invocations(simulated)).toHaveLength(6);
  });

  test('another condition than ok can end it, whatever succeeded before', () => {
    const values = [3, 2, null, 1];
    const simulated = run(
      untilCompletion(({ value }) => value === null, forever('take')),
      {
        clientThreads: 1,
        respond: (_, __, n) => ({ latencyNs: nsPerMs, completion: ok(values[n]) }),
      },
    );
    expect(functions(simulated)).toBe('take take take');
  });
});
