/** Stories of a system whose events dsp has observed from outside. */
import { expect, test } from 'vitest';
import { inStatus, seenAt, startedAt, twoLeaders } from '../../../test/support/seen-events.ts';
import { failureKindsOf } from '../../campaign/fingerprint.ts';
import type { CheckResult } from '../../core/findings/verdict.ts';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import { nodeIds } from '../../core/model/ids.ts';
import { type Seen, type Traced, traceOf } from '../../core/model/trace.ts';
import { withSteps } from '../finding-steps.ts';
import { faultInWords, storyFaults, withCircumstances } from './circumstances.ts';
import { observedRole } from './observed-role.ts';
import { withStories } from './stories.ts';

const elected = (seconds: number, node: string, generation: number, seen?: Partial<Seen>) =>
  seenAt(seconds, node, 'leader-elected', { generation }, seen);
const voted = (seconds: number, node: string, to: string, seen?: Partial<Seen>) =>
  seenAt(seconds, node, 'vote-granted', { generation: 4, to }, seen);

/** One entry a second: n3 is dead from second 3 to second 5, and the next step starts at 6. */
const entries = [
  [phaseProcess, 'info', 'sweep-step', { id: 'calm' }],
  [phaseProcess, 'info', 'sweep-step', { id: 'kill:follower' }],
  ['nemesis:kill', 'invoke', 'start', { target: 'follower' }],
  ['nemesis:kill', 'ok', 'start', { evidence: { after: { n3: 'dead' } } }],
  ['nemesis:kill', 'invoke', 'stop', null],
  ['nemesis:kill', 'ok', 'stop', null],
  [phaseProcess, 'info', 'sweep-step', { id: 'pause:leader' }],
].map(
  ([process, type, f, value], index) =>
    ({ index, timeNs: index * 1e9, process, type, f, value }) as Entry,
);

const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;

function explained(evidence: readonly Traced[], others: readonly Traced[] = []): CheckResult {
  const history = { header, entries, torn: false };
  const input = { history, trace: traceOf([...evidence, ...others]), nodes: nodeIds(3) };
  return withStories(withCircumstances(withSteps(twoLeaders(evidence), input), input), input);
}

const cluesWith = (evidence: readonly Traced[], others: readonly Traced[]): string[] =>
  explained(evidence, others).findings[0]!.clues?.map(({ sentence }) => sentence) ?? [];

const leaders = [elected(0.5, 'n1', 4), elected(3.5, 'n2', 4)];

test('a violation names the step and the fault in which dsp saw its last event', () => {
  expect(explained(leaders).findings[0]).toMatchObject({
    step: 'kill:follower',
    summary: expect.stringMatching(/^n1 and n2 both led \(seen during kill/),
    story: ['Faults until dsp saw it: kill of n3, started 1.5 s before.'],
  });
});

test('the partition of a scenario is named by its sides', () => {
  const evidence = { cut: ['n1→n2', 'n1→n3', 'n2→n1', 'n3→n1'], isStaged: true };
  const start = { process: 'nemesis:partition', f: 'start', timeNs: 0 } as const;
  const cut: Entry[] = [
    { ...start, index: 0, type: 'invoke', value: { shape: 'chosen-links' } },
    { ...start, index: 1, type: 'ok', value: { evidence } },
  ];
  const nodes = nodeIds(3);
  const [fault] = storyFaults({ history: { header, entries: cut, torn: false }, nodes });
  expect(faultInWords(fault!, nodes)).toBe('partition n1 | n2 n3');
});

test('a fingerprint depends on no node, generation, source or step', () => {
  for (const evidence of [leaders, [elected(6, 'n3', 9, inStatus), elected(7, 'n1', 9)]]) {
    const kinds = failureKindsOf({
      verdict: 'invalid',
      summary: '',
      checks: [explained(evidence)],
    });
    expect(kinds).toMatchObject([
      { fingerprint: 'invalid one-leader-per-generation one-leader-per-generation' },
    ]);
  }
});

const asTraced = ({ seen: _seen, ...event }: Traced): Traced => event;

test('missing votes are a clue only in a complete trace', () => {
  const votes = [voted(3, 'n2', 'n2')];
  expect(cluesWith(leaders, votes)).toEqual([]);
  expect(cluesWith(leaders.map(asTraced), votes.map(asTraced)).join()).toContain('votes of only 1');
});

test('two votes are reported as logged, and only within one shard', () => {
  const first = voted(1, 'n3', 'n1');
  expect(cluesWith(leaders, [first, voted(3, 'n3', 'n2', { start: 2 })])).toEqual([
    'n3 logged votes for both n1 and n2 in generation 4, and restarted in between.',
  ]);
  expect(cluesWith(leaders, [first, voted(3, 'n3', 'n2', { group: '/b' })])).toEqual([]);
});

test('a restart lies between two events only if they are of different starts', () => {
  const restart = [startedAt(2, 'n1', 2)];
  const first = elected(1, 'n1', 4);
  expect(cluesWith([first, elected(3, 'n1', 2, { start: 2 })], restart)).toEqual([
    'n1 had restarted in between.',
  ]);
  expect(cluesWith([first, elected(3, 'n1', 2)], restart)).toEqual([]);
});

const leads = 'last seen as the leader of generation 4';

test.each([
  ['nothing else', [], leads],
  [
    'a successor',
    [elected(4, 'n2', 5)],
    `${leads}; 2 s before, n2 had been seen to lead generation 5`,
  ],
  ['a successor during the call', [elected(6.5, 'n2', 5)], leads],
  ['a leader of another shard', [elected(4, 'n2', 5, { group: '/b' })], leads],
  ['a late line', [seenAt(2, 'n1', 'leader-followed', { generation: 3, leader: 'n2' })], leads],
  [
    'a new role',
    [seenAt(2, 'n1', 'leader-followed', { generation: 5, leader: 'n2' })],
    'last seen as a follower of n2 in generation 5',
  ],
  [
    'a resignation and a late line',
    [seenAt(2, 'n1', 'leader-stepped-down', { generation: 4 }), elected(3, 'n1', 4)],
    undefined,
  ],
  ['a restart', [startedAt(2, 'n1', 2)], undefined],
  ['a second shard', [elected(2, 'n1', 7, { group: '/b' })], undefined],
])('the role of a serving node, after an election and %s', (_, events, expected) => {
  expect(observedRole([elected(1, 'n1', 4, inStatus), ...events], 'n1', 6e9, 7e9)).toBe(expected);
});
