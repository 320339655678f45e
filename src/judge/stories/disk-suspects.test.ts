import { expect, test } from 'vitest';
import { diskSections } from '../../report/wording/disk-text.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { type Entry, type History, phaseProcess } from '../../core/history/entry.ts';
import { diskFaultsIn } from './disk-faults.ts';
import { diskEvidenceOf, diskEvidenceOfLine } from './disk-suspects.ts';
import { occurrenceOf } from './occurrence.ts';

type Event = Pick<Entry, 'process' | 'type' | 'f' | 'value'>;

const operation = (process: Entry['process'], f: string, value: unknown): [Event, Event] => [
  { process, type: 'invoke', f, value: null },
  { process, type: 'ok', f, value },
];
const write = operation(0, 'write', 7);
const goodRead = operation(1, 'read', 7);
const badRead = operation(2, 'read', null);
const exit: Event = {
  process: phaseProcess,
  type: 'info',
  f: 'node-exited',
  value: { node: 'n1' },
};

function crash(state: string, node = 'n1'): [Event, Event] {
  const change = { file: 'wal/3.log', kind: 'cut', start: 0, end: 4096, ageMs: 12 };
  const evidence = {
    at: 'after-rename:next',
    point: 'after the rename of next',
    crash: 'power-loss',
    after: { [node]: { state, model: 'xfs', changes: state === 'all-kept' ? [] : [change] } },
  };
  return operation('nemesis:crash-point', 'start', { evidence });
}

function historyOf(events: readonly Event[]): History {
  const entries = events.map((event, index): Entry =>
    Object.assign({ index, timeNs: index }, event),
  );
  const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
  return { header, torn: false, entries };
}

function sectionsOf(...parts: readonly (Event | readonly Event[])[]) {
  const events = parts.flat();
  const history = historyOf(events);
  const evidence = events.includes(exit) ? [exit] : [badRead[0], write[0]];
  const finding: Finding = {
    type: 'any',
    kind: 'safety',
    summary: '',
    entries: evidence.map((event) => events.indexOf(event)),
  };
  const occurrence = occurrenceOf(finding, history)!;
  const disks = diskEvidenceOf(finding, occurrence, diskFaultsIn(history.entries), history);
  return disks ? diskSections(disks, { rowsMax: 9 }) : [];
}

test('names the point, state, range, age and model of the crash between a write and its loss', () => {
  expect(sectionsOf(crash('zeros'), write, crash('data-lost'), badRead, crash('torn'))).toEqual([
    {
      heading:
        'The only crash or disk fault since the data was written or last read: power loss of n1, after the rename of next, in state data-lost.',
      rows: [['n1', 'wal/3.log', '0–4,096', 'cut off', '12 ms']],
      notes: ['Model: XFS can leave this state.'],
    },
  ]);
});

test('a crash that the value has survived is no suspect', () => {
  const [first] = sectionsOf(write, crash('data-lost'), goodRead, crash('torn'), badRead);
  expect(first!.heading).toMatch(/^The only .* torn/);
});

test('a crash that still waits for its point is no suspect', () => {
  const [armed, hit] = crash('torn');
  const [first] = sectionsOf(write, crash('zeros'), armed, badRead, hit);
  expect(first!.heading).toMatch(/^The only .* zeros/);
});

test('lists all crashes that may be the cause, first those that changed the disk', () => {
  expect(sectionsOf(write, crash('all-kept'), crash('torn'), badRead)).toMatchObject([
    { heading: expect.stringMatching(/^One of 2 .* torn/) },
    { heading: expect.stringMatching(/^Another: .* all-kept/) },
  ]);
});

test('a node that exits gets its own last crash, or none', () => {
  const [first] = sectionsOf(crash('zeros'), crash('torn'), crash('holes', 'n2'), exit);
  expect(first!.heading).toMatch(/^The last .* of n1, .* torn/);
  expect(sectionsOf(crash('holes', 'n2'), exit)).toEqual([]);
});

test('a second crash is shown with the crash at the point of its step', () => {
  const step: Event = { ...exit, f: 'sweep-step', value: { id: 'after-rename:next' } };
  const second = operation('nemesis:power-loss', 'start', { evidence: { after: { n1: 'dead' } } });
  expect(sectionsOf(step, crash('torn'), write, second, badRead)).toMatchObject([
    { heading: expect.stringMatching(/^The only .* of n1, in step after-rename:next/) },
    { heading: expect.stringMatching(/^Earlier in that step: .* torn/) },
  ]);
});

test('a logged panic gets the crash before the exit of its node, and none without an exit', () => {
  const step = { ...exit, f: 'sweep-step', value: { id: 'after-rename:next' } };
  const history = historyOf([step, ...crash('torn'), exit, ...crash('zeros')]);
  const evidenceAt = (node: string) =>
    diskEvidenceOfLine(
      {
        type: 'log-pattern',
        kind: 'liveness',
        summary: 'a panic',
        entries: [],
        step: step.value.id,
        details: { node },
      },
      diskFaultsIn(history.entries),
      history,
    );
  expect(evidenceAt('n1')?.faults).toMatchObject([{ nodes: [{ state: 'torn' }] }]);
  expect(evidenceAt('n2')).toBeUndefined();
});
