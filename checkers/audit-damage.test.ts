import { expect, test } from 'vitest';
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import { traceOf } from '../src/core/model/trace.ts';
import { stuckKeysIn } from './availability/stuck-keys.ts';
import { convergedFrom } from './converged/converged.ts';

async function judged(type: string) {
  const value = { type, keys: [2, 7], seconds: 20, entries: [], error: 'corrupt' };
  const entries: Entry[] = [
    { index: 0, timeNs: 30e9, process: phaseProcess, type: 'info', f: 'sweep-damage', value },
  ];
  const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
  const history = { header, entries, torn: false };
  const budget = { timeMsMax: 5000, memoryBytesMax: 2 ** 28 };
  return {
    keys: stuckKeysIn(entries, history),
    converged: await convergedFrom({}).check({ history, trace: traceOf([]), nodes: [] }, budget),
  };
}

test('keys that an audit could not read are reported like those at the end of a run', async () => {
  const { keys, converged } = await judged('unreadable-key');
  expect(keys).toMatchObject({
    verdict: { verdict: 'invalid' },
    findings: [{ type: 'unreadable-key' }],
  });
  expect(converged.findings).toEqual([]);
});

test('nodes that disagreed throughout an audit have not converged', async () => {
  const { keys, converged } = await judged('not-converged');
  expect(converged).toMatchObject({
    verdict: { verdict: 'invalid' },
    findings: [{ type: 'not-converged' }],
  });
  expect(keys.findings).toEqual([]);
});
