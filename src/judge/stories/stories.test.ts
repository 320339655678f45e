import { expect, test } from 'vitest';
import type { Entry } from '../../core/history/entry.ts';
import { nodeIds } from '../../core/model/ids.ts';
import { TornTrace, type Trace, type Traced, traceOf } from '../../core/model/trace.ts';
import { type CheckResult, type Finding, invalid } from '../../core/findings/verdict.ts';
import { causesFirst, withInsideStory } from './causes.ts';
import { withStories } from './stories.ts';

const originNs = 50e9;
const stale: Finding = { type: 'stale', kind: 'safety', summary: 'stale', entries: [6, 0] };
const checkOf = (finding: Finding): CheckResult => ({
  checker: finding.type,
  verdict: invalid('safety'),
  summary: finding.summary,
  findings: [finding],
});

/** A write, a power loss, and a read at n3 from second 6 to second 7. */
function storyWith(
  trace: Trace,
  faultOutcome = 'ok',
  finding = stale,
  struck = {},
): readonly string[] {
  const evidence = { after: { n1: 'dead', n2: 'dead' }, struck };
  const entries = [
    [1, 'invoke', 'write', 5, 'n1'],
    [1, 'ok', 'write', 5, 'n1'],
    ['nemesis:power-loss', 'invoke', 'start', { target: 'majority' }],
    ['nemesis:power-loss', faultOutcome, 'start', { evidence }],
    ['nemesis:power-loss', 'invoke', 'stop', null],
    ['nemesis:power-loss', 'ok', 'stop', null],
    [7, 'invoke', 'read', null, 'n3'],
    [7, 'ok', 'read', null, 'n3'],
  ].map(
    ([process, type, f, value, node], index) =>
      ({ index, timeNs: index * 1e9, process, type, f, value, node }) as Entry,
  );
  const header = { format: 'dsp-history', version: 1, originNs, startedAt: '' } as const;
  const input = { history: { header, entries, torn: false }, trace, nodes: nodeIds(3) };
  return withStories(checkOf(finding), input).findings[0]!.story!;
}

const at = (seconds: number, node: string, event: string, generation: number): Traced =>
  ({
    timeNs: originNs + seconds * 1e9,
    number: 0,
    node,
    event,
    generation,
    leader: 'n1',
  }) as Traced;
const follows = at(0, 'n3', 'leader-followed', 1);
const leads = at(0, 'n3', 'leader-elected', 1);
const replaced = at(4, 'n2', 'leader-elected', 2);

test.each([
  [', which followed n1', [follows, at(6.5, 'n2', 'leader-elected', 2)]],
  [', which followed n1', [follows, replaced, at(5, 'n1', 'leader-elected', 3)]],
  [', which acted as the leader', [leads]],
  [', which still believed that n1 led; n2 had been elected 2 s before', [follows, replaced]],
  [', which no longer led; n2 had been elected 2 s before', [leads, replaced]],
  ['', [leads, replaced, at(5, 'n3', 'started', 0)]],
  ['', [leads, replaced, at(6.5, 'n3', 'leader-followed', 3)]],
])('the client asked n3%s (%#)', (rest, events) => {
  expect(storyWith(traceOf(events))[0]).toBe(`Client 7 asked n3${rest}.`);
});

test('a damaged trace proves nothing about leaders', () => {
  const torn: Trace = {
    of: () => {
      throw new TornTrace('cut');
    },
  };
  expect(storyWith(torn)[0]).toBe('Client 7 asked n3.');
});

test('a lost write names the power loss, as far as that is confirmed', () => {
  expect(storyWith(traceOf([]))[1]).toBe(
    "Faults between client 1's write at n1 and client 7's read at n3: power loss of n1 n2, started 1 s after the write returned.",
  );
  expect(storyWith(traceOf([]), 'info')[1]).toContain('power-loss majority (unconfirmed)');
  expect(storyWith(traceOf([]), 'fail')).toHaveLength(1);
});

test.each([
  [4, ', ended by a jump to the true time 3 s after the write returned.'],
  [8, ', started 1 s after the write returned.'],
])('the reset of a clock at second %d is told if it precedes the finding', (resetAt, ending) => {
  const entries = (
    [
      [0, 1, 'invoke', 'write', 5, 'n1'],
      [1, 1, 'ok', 'write', 5, 'n1'],
      [2, 'nemesis:clock', 'invoke', 'start', { target: 'all' }],
      [3, 'nemesis:clock', 'ok', 'start', { target: 'all' }],
      [6, 7, 'invoke', 'read', null, 'n3'],
      [7, 7, 'ok', 'read', null, 'n3'],
      [resetAt, 'nemesis:clock', 'invoke', 'stop', null],
      [resetAt + 1, 'nemesis:clock', 'ok', 'stop', null],
    ] as const
  )
    .toSorted((left, right) => left[0] - right[0])
    .map(
      ([second, process, type, f, value, node], index) =>
        ({ index, timeNs: second * 1e9, process, type, f, value, node }) as Entry,
    );
  const header = { format: 'dsp-history', version: 1, originNs, startedAt: '' } as const;
  const history = { header, entries, torn: false };
  const finding = { ...stale, entries: [entries.findIndex(({ f }) => f === 'read'), 0] };
  const input = { history, trace: traceOf([]), nodes: nodeIds(3) };
  const [, faults] = withStories(checkOf(finding), input).findings[0]!.story!;
  expect(faults!.slice(-ending.length)).toBe(ending);
});

test.each([
  [{ bytesLost: 0 }, { bytesLost: 2200 }, '(lost 2,200 unsynced bytes in all)'],
  [
    { bytesLost: 2 },
    { bytesLost: 5, filesLost: ['log-7'] },
    '(lost 7 unsynced bytes in all and the file log-7)',
  ],
  [{ bytesLost: 0 }, { bytesLost: 0, filesRestored: ['state'] }, '(brought back the file state)'],
  [{ bytesLost: 0 }, { bytesLost: 0 }, '(lost 0 unsynced bytes)'],
])('a power loss counts the losses of all its nodes: %j, %j', (n1, n2, words) => {
  expect(storyWith(traceOf([]), 'ok', stale, { n1, n2 })[1]).toContain(`of n1 n2 ${words}`);
});

test('the files that a node of the finding lost are named beside the sum', () => {
  const n1 = { bytesLost: 5, filesLost: ['log-7'] };
  const n2 = { bytesLost: 2, filesLost: ['a', 'b'] };
  expect(storyWith(traceOf([]), 'ok', stale, { n1, n2 })[1]).toContain(
    '(lost 7 unsynced bytes in all and 3 files; n1 lost 5 unsynced bytes and the file log-7)',
  );
});

test.each(['duplicated-element', 'duplicated-record', 'duplicate-id'])(
  '%s names the faults between its two effects, whichever comes first in its evidence',
  (type) => {
    for (const entries of [
      [0, 6],
      [6, 0],
      [6, 6, 0],
    ])
      expect(storyWith(traceOf([]), 'ok', { ...stale, type, entries })[1]).toMatch(
        /^Faults between client 1's write at n1 and client 7's read at n3: power loss of n1 n2/,
      );
  },
);

const early = { ...stale, summary: 'early', entries: [], details: { events: [leads] } };
const late = { ...early, summary: 'late', details: { events: [leads, replaced] } };

test('the first broken invariant is added to the story of what clients saw', () => {
  const checks = withInsideStory([stale, late, early].map(checkOf));
  expect(checks.map(({ findings }) => findings[0]!.story)).toEqual([
    ['Inside the nodes: early.'],
    undefined,
    undefined,
  ]);
});

test('broken invariants come before a cycle, and directly after any other first finding', () => {
  const cycle = { ...stale, type: 'G-single-item' };
  expect(causesFirst([cycle, late, early])).toEqual([early, late, cycle]);
  expect(causesFirst([stale, cycle, late])).toEqual([stale, late, cycle]);
  expect(causesFirst([cycle, stale])).toEqual([cycle, stale]);
});

test.each([
  [7, ', served by n1, which no longer led; n2 had been elected 2 s before'],
  [17, ''],
])('a response that was relayed to client %d', (client, rest) => {
  const relayed = { ...at(6.5, 'n3', 'answer-relayed', 0), request: `1/${client}@n3.1.2#4` };
  const trace = traceOf([at(0, 'n1', 'leader-elected', 1), replaced, relayed as Traced]);
  expect(storyWith(trace)[0]).toBe(`Client 7 asked n3${rest}.`);
});

test('a broken invariant names the restart and the faults of its node', () => {
  const events = [at(1, 'n1', 'generation-entered', 4), at(6, 'n1', 'generation-entered', 0)];
  const restart = { ...at(5, 'n1', 'started', 0), incarnation: 2 };
  expect(storyWith(traceOf([restart]), 'ok', { ...early, details: { events } })).toEqual([
    'n1 had restarted in between.',
    'Faults until then: power loss of n1 n2, ended 1 s before.',
  ]);
});

test('mentions that the healing of a fault has started', () => {
  const until = (seconds: number) => ({
    ...early,
    details: { events: [at(seconds, 'n1', 'x', 0)] },
  });
  expect(storyWith(traceOf([]), 'ok', until(4.5))).toEqual([
    'Faults until then: power loss of n1 n2, started 2.5 s before; its healing began 0.5 s before.',
  ]);
  expect(storyWith(traceOf([]), 'ok', until(3.5))[0]).not.toContain('healing');
});

test('a stall names the leader that stayed', () => {
  const details = { fromNs: 2e9, toNs: 4e9 };
  const stall: Finding = { ...early, type: 'stall', kind: 'liveness', details };
  expect(storyWith(traceOf([leads]), 'ok', stall)[0]).toContain('n3 did not step down');
  expect(storyWith(traceOf([leads, replaced]), 'ok', stall)).toHaveLength(1);
});

test('an exit leads the violations of liveness, but not one of safety', () => {
  const waiting: Finding = { ...stale, type: 'not-recovered', kind: 'liveness' };
  const exit = { ...waiting, type: 'unexpected-exit' };
  expect(causesFirst([waiting, exit])).toEqual([exit, waiting]);
  expect(causesFirst([stale, exit])).toEqual([stale, exit]);
});
