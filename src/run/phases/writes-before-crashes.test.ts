import { expect, test } from 'vitest';
import { overwriteOf } from '../../../workloads/objects.ts';
import { onNemesis } from '../../core/generator/on-threads.ts';
import { inOrder } from '../../core/generator/operations.ts';
import { simulate } from '../../core/generator/simulate.ts';
import { nemesisProcess } from '../../core/history/entry.ts';
import { withWritesBeforeCrashes } from './writes-before-crashes.ts';

function historyOf(family: string) {
  const faults = inOrder(['start', 'stop', 'start'].map((f) => ({ f, value: null })));
  const crashing = new Set([nemesisProcess('kill')]);
  const generator = withWritesBeforeCrashes(onNemesis(family, faults), crashing, overwriteOf);
  return simulate({ generator, clientThreads: 6, nemeses: [family] }).history.entries;
}

test('each crash follows an accepted write of a key that is written once', () => {
  const entries = historyOf('kill');
  const invoked = entries.filter(({ type }) => type === 'invoke').map(({ f, key }) => key ?? f);
  expect(invoked.join(' ')).toBe(
    '1000000 1000001 1000002 start stop 1000003 1000004 1000005 start',
  );
  const crash = entries.findIndex(({ f }) => f === 'start');
  expect(entries[crash - 1]).toMatchObject({ type: 'ok', f: 'write' });
});

test('other faults get no such writes', () => {
  expect(historyOf('pause').filter(({ f }) => f === 'write')).toEqual([]);
});
