/**
 * Runs that ended early for any reason: correct systems are never blamed, and missing parts of a
 * history never count as correct.
 */
import { describe, expect, test } from 'vitest';
import { workloads } from '../../workloads/registry.ts';
import { type Entry, phaseProcess } from '../core/history/entry.ts';
import type { Workload } from '../core/seams/workload.ts';
import { builtIn } from './plan/definitions.ts';
import { simPlan } from './plan/plan.fixture.ts';
import { bindCalls } from './clients/session-calls.ts';
import { judgeSimulated, simulate } from './simulate.ts';
import { phaseNames } from './verdict/verdict-from.ts';

const possible = Object.values<Workload>(workloads)
  .filter((workload) => bindCalls(workload, builtIn.systems['replicated-log']!) !== undefined)
  .map(({ name }) => name);

const mark = (f: string, value: unknown, { index, timeNs }: Entry): Entry => ({
  process: phaseProcess,
  type: 'info',
  f,
  value,
  index: index + 1,
  timeNs,
});

describe.each(possible)('a run of %s', (workload) => {
  test('that ended in the middle of any phase is unknown, and says how far it got', async () => {
    const plan = simPlan({ workload, nemesis: ['kill'], timeLimit: 8 });
    const run = await simulate(plan, builtIn);
    const { entries } = run.history;
    const begins = entries.filter(
      ({ process, f }) => process === phaseProcess && phaseNames.has(f),
    );
    expect(begins.map(({ f }) => f).at(-1)).toBe('done');
    for (const [at, { index, f }] of begins.slice(0, -1).entries()) {
      const middle = Math.ceil((index + begins[at + 1]!.index) / 2);
      const kept = entries.slice(0, middle);
      const last = kept.at(-1)!;
      // The signal that kills the controller may kill a node first.
      const exit = mark('node-exited', { node: 'n1', how: 'SIGKILL' }, last);
      const ended = mark('done', { interrupted: true }, exit);
      const judge = (history: readonly Entry[]) =>
        judgeSimulated(plan, { ...run, history: { ...run.history, entries: history } });
      const torn = { verdict: 'unknown', reason: 'torn' };
      const killed = await judge([...kept, exit]);
      expect(killed).toMatchObject(torn);
      expect(killed.summary).toContain(`the run ended early, in its phase ${f}`);
      expect(await judge([...kept, exit, ended])).toMatchObject({ ...torn, interrupted: true });
    }
  });
});
