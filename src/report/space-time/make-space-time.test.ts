import { describe, expect, test } from 'vitest';
import type { Entry } from '../../core/history/entry.ts';
import { type HostId, nodeId, nodeIds } from '../../core/model/ids.ts';
import type { TrueTimeNs } from '../../core/time.ts';
import { traceOf } from '../../core/model/trace.ts';
import type { StoredMessage } from '../../store/messages.ts';
import type { ReportFault } from '../model.ts';
import {
  lifelinesMax,
  messagesMax,
  spaceTimeOf,
  type SpaceTimeSources,
} from './make-space-time.ts';

const originNs = 5_000_000_000;
const message = (sentUs: number, rest: Partial<StoredMessage> = {}): StoredMessage => ({
  sentNs: sentUs * 1000,
  arrivedNs: (sentUs + 500) * 1000,
  from: nodeId(1),
  to: nodeId(2),
  kind: 'append',
  text: '',
  ...rest,
});
const moved = (timeUs: number) => ({
  node: nodeId(2),
  number: 0,
  timeNs: (originNs + timeUs * 1000) as TrueTimeNs,
  event: 'high-water-mark-moved' as const,
  mark: 7,
  generation: 3,
});
const fault = (startUs: number, endUs: number, outcome: ReportFault['outcome']): ReportFault => ({
  family: 'partition',
  label: 'halves',
  outcome,
  startUs,
  endUs,
  entry: 0,
  evidence: [],
});

const make = (messages: readonly StoredMessage[], more: Partial<SpaceTimeSources> = {}) =>
  spaceTimeOf(
    { momentsUs: [10_000], evidenceMarks: [] },
    { messages, trace: traceOf([]), entries: [], faults: [], originNs, nodes: nodeIds(3), ...more },
  );

describe('the diagram of a finding', () => {
  test('has the messages near it, those that never arrived too, in the order of their sending', () => {
    const lost = message(10_100, { arrivedNs: null, from: 'clients', text: 'write 4' });
    const made = make([message(1000), message(9000), lost, message(30_000)])!;
    expect(made.lifelines).toEqual(['clients', 'n1', 'n2', 'n3']);
    expect(made.messages).toEqual([
      { sentUs: 9000, arrivedUs: 9500, from: 1, to: 2, kind: 0, text: '' },
      { sentUs: 10_100, arrivedUs: null, from: 0, to: 2, kind: 0, text: 'write 4' },
    ]);
    expect(made.leftOut).toBe(0);
  });

  test('is undefined if no message is near it', () => {
    expect(make([message(1000), message(2000)])).toBeUndefined();
    expect(make([])).toBeUndefined();
  });

  test('has the trace events of that period, in the run’s time, and no earlier ones', () => {
    const { events } = make([message(9000), message(11_000)], {
      trace: traceOf([moved(10_200), moved(2000)]),
    })!;
    expect(events).toEqual([
      {
        timeUs: 10_200,
        node: 'n2',
        event: 'high-water-mark-moved',
        description: 'mark 7, generation 3',
        lifeline: 2,
        evidence: false,
      },
    ]);
  });

  test('has a line for a node that exited unexpectedly, and none for the run’s Node.js version', () => {
    const told = (f: string, value: object): Entry => ({
      index: 0,
      timeNs: 10_000_000,
      process: 'phase',
      type: 'info',
      f,
      value,
    });
    const entries = [
      told('set-up', { dsp: '0.1.0', node: 'v24.21.0' }),
      told('node-exited', { node: 'n2', how: 'exit code 3' }),
    ];
    const { lifelines, events } = make([message(9000), message(11_000)], { entries })!;
    expect(lifelines).toEqual(['clients', 'n1', 'n2', 'n3']);
    expect(events.map(({ event, node }) => [event, node])).toEqual([['node-exited', 'n2']]);
  });

  test('lists an event of the evidence once, marked as evidence', () => {
    const evidence = {
      timeUs: 10_200,
      node: 'n2',
      event: 'high-water-mark-moved',
      description: 'mark 7, generation 3',
    };
    const made = spaceTimeOf(
      { momentsUs: [10_200], evidenceMarks: [evidence] },
      {
        messages: [message(9000), message(11_000)],
        trace: traceOf([moved(10_200)]),
        entries: [],
        faults: [],
        originNs,
        nodes: nodeIds(3),
      },
    )!;
    expect(made.events).toEqual([{ ...evidence, lifeline: 2, evidence: true }]);
  });

  test('has the active faults, but not those that are over or were skipped', () => {
    const faults = [
      fault(0, 5000, 'installed'),
      fault(5000, 20_000, 'installed'),
      fault(10_000, 10_000, 'skipped'),
    ];
    expect(make([message(9000), message(11_000)], { faults })!.faults).toEqual([1]);
  });

  test('lists routine kinds last, with a separate limit', () => {
    const beats = Array.from({ length: messagesMax + 5 }, (_, i) =>
      message(9000 + i, { kind: 'beat' }),
    );
    const made = make([...beats, message(9500)])!;
    expect(made.kinds).toEqual([
      { name: 'append', count: 1, routine: false },
      { name: 'beat', count: messagesMax, routine: true },
    ]);
    expect(made.leftOut).toBe(5);
  });

  test('keeps the messages nearest to the evidence, and counts the others', () => {
    const many = Array.from({ length: 5000 }, (_, i) => message(7000 + i));
    const made = make(many)!;
    expect(made.messages).toHaveLength(messagesMax);
    expect(made.leftOut).toBe(5000 - messagesMax);
    expect(made.messages[0]!.sentUs).toBe(10_000 - messagesMax / 2);
  });

  test('gives unknown hosts a line up to a limit, with their names escaped', () => {
    const strangers = Array.from({ length: 40 }, (_, i) =>
      message(9000 + i, { from: `evil\u202e${i}` as HostId }),
    );
    const made = make(strangers)!;
    expect(made.lifelines).toHaveLength(lifelinesMax);
    expect(made.lifelines[4]).toBe('evil\\u{202e}0');
    expect(made.leftOut).toBe(40 - (lifelinesMax - 4));
  });
});
