import { expect, test } from 'vitest';
import type { Entry } from '../../src/core/history/entry.ts';
import { keptConnection } from './kept-connection.ts';

test.each([
  [25, 'info', 'liveness'],
  [25, 'ok', 'note'],
  [15, 'info', 'note'],
  [0.1, 'info', undefined],
  ['damaged', 'info', undefined],
])('a connection kept for %s s, and a late %s, give the finding %s', (seconds, type, kind) => {
  const process = 'nemesis:failover';
  const kept = { from: 'api', to: 'db', seconds, refusals: 40 };
  const history = [
    { process, f: 'start', type: 'invoke' },
    { process, f: 'start', type: 'ok' },
    { process: 0, f: 'order', type: 'invoke' },
    { process: 0, f: 'order', type },
    { process, f: 'stop', type: 'invoke' },
    { process, f: 'stop', type: 'ok', value: { evidence: { kept } } },
    { process: 'phase', f: 'recover', type: 'info', value: { boundSeconds: 20 } },
  ].map((entry, index) => Object.assign(entry, { index, timeNs: index * 8e9 })) as Entry[];
  expect(keptConnection(history, { entries: history })?.kind).toBe(kind);
});
