import { expect, test } from 'vitest';
import type { Entry } from '../history/entry.ts';
import { faultTimeline } from './timeline.ts';

type Row = readonly [family: string, f: string, type: Entry['type'], value?: unknown];

const step = (...row: Row): Row[] => [[row[0], row[1], 'invoke'], row];

const timelineOf = (...steps: Row[][]) =>
  faultTimeline(
    steps.flat().map(([family, f, type, value], index): Entry => {
      const process = `nemesis:${family}` as const;
      return { index, timeNs: index, process, f, type, value };
    }),
  );

test('a fault is healed by the first successful stop of its own nemesis', () => {
  const faults = timelineOf(
    step('kill', 'start', 'ok'),
    step('pause', 'stop', 'ok'),
    step('kill', 'stop', 'info'),
    step('kill', 'stop', 'ok'),
    step('kill', 'stop', 'ok'),
  );
  expect(faults).toMatchObject([{ family: 'kill', stop: { invoke: { index: 4 } }, healedNs: 7 }]);
});

test('two starts in a row share their stop', () => {
  const start = step('kill', 'start', 'ok');
  expect(timelineOf(start, start, step('kill', 'stop', 'ok'))).toMatchObject([
    { next: { invoke: { f: 'start' } }, healedNs: 5 },
    { next: { invoke: { f: 'stop' } }, healedNs: 5 },
  ]);
});

test('a start that never completed is indeterminate and keeps its position', () => {
  expect(timelineOf([['kill', 'start', 'invoke']], step('pause', 'start', 'fail'))).toMatchObject([
    { family: 'kill', outcome: 'indeterminate', healedNs: Infinity },
    { family: 'pause', outcome: 'skipped' },
  ]);
});

test('ignores a completion without an invocation', () => {
  expect(timelineOf([['nemesis', 'start', 'info', 'isolated']])).toEqual([]);
});

test.each([
  [null, {}],
  [{ leader: 1, cut: [null], sides: ['n1'], after: [], why: 'down' }, { why: 'down' }],
  [{ probes: 6 }, { probes: 6 }],
])('reads the evidence %j as %j', (evidence, typed) => {
  expect(timelineOf(step('kill', 'start', 'ok', { evidence }))[0]!.evidence).toEqual(typed);
});
