import { expect, test } from 'vitest';
import type { Entry } from '../../core/history/entry.ts';
import { nodeIds } from '../../core/model/ids.ts';
import type { BackgroundFaults, InjectedReset } from '../../core/model/simulated-record.ts';
import { traceOf } from '../../core/model/trace.ts';
import { invalid } from '../../core/findings/verdict.ts';
import { withStories } from './stories.ts';

/** A pause that ends in second 3, and a wrong read of key 3 from second 4 to second 5. */
function storyWith(injected: Partial<BackgroundFaults>): string {
  const entries = [
    ['nemesis:pause', 'invoke', 'start', null],
    ['nemesis:pause', 'ok', 'start', { evidence: { after: { n1: 'paused' } } }],
    ['nemesis:pause', 'invoke', 'stop', null],
    ['nemesis:pause', 'ok', 'stop', null],
    [7, 'invoke', 'read', null, 3],
    [7, 'ok', 'read', 9, 3],
  ].map(
    ([process, type, f, value, key], index) =>
      ({ index, timeNs: index * 1e9, process, type, f, value, key }) as Entry,
  );
  const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
  const { findings } = withStories(
    {
      checker: 'any',
      verdict: invalid('safety'),
      summary: '',
      findings: [{ type: 'wrong', kind: 'safety', summary: '', entries: [4] }],
    },
    {
      history: { header, entries, torn: false },
      trace: traceOf([]),
      nodes: nodeIds(3),
      injected: { slowShare: 0, resets: [], ...injected },
    },
  );
  return findings[0]!.story!.at(-1)!;
}

const reset = (seconds: number, unanswered?: string): InjectedReset => ({
  atNs: seconds * 1e9,
  from: 'n2',
  to: 'n1',
  ...(unanswered !== undefined && { unanswered }),
});

const noFault = /no fault was active/i;

test.each([{}, { resets: [reset(6)] }])('no fault was active if none had occurred yet', (none) => {
  expect(storyWith(none)).toMatch(noFault);
  expect(storyWith(none)).not.toContain('simulator');
});

test.each([
  [{ resets: [reset(4.5)] }, 'Meanwhile the simulator reset a connection n2 → n1.'],
  [{ slowShare: 0.149 }, 'the simulator made 15 % of all messages'],
])('what the simulator injected is a fault (%#)', (injected, words) => {
  expect(storyWith(injected)).toContain(words);
  expect(storyWith(injected)).not.toMatch(noFault);
});

test('an earlier reset is named if it lost the reply to a write of that key', () => {
  const resets = [
    reset(1, 'POST /ledger/3'),
    reset(2, 'POST /ledger/4'),
    reset(3, 'GET /ledger/3'),
  ];
  expect(storyWith({ resets: [...resets, reset(4.5)] })).toContain(
    'The simulator had reset a connection n2 → n1, which lost the reply to POST /ledger/3, 3 s before.',
  );
});
