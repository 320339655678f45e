import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Trace } from '../core/model/trace.ts';
import { traceEnds } from './trace-ends.ts';
import { readTraces } from './traces.ts';

/** The plan of a run whose nodes may or may not have traces. */
const plan = { nodes: 3, invariants: [] };
let run: string;
beforeEach(() => void (run = mkdtempSync(join(tmpdir(), 'dsp-traces-'))));
afterEach(() => rmSync(run, { recursive: true }));

const elected = (number: number, timeNs: number, node = 'n1') =>
  JSON.stringify({ node, number, timeNs, event: 'leader-elected', generation: timeNs });

function write(node: string, ...lines: readonly string[]): void {
  mkdirSync(join(run, 'nodes', node), { recursive: true });
  writeFileSync(join(run, 'nodes', node, 'trace.jsonl'), lines.join('\n'));
}

/** Marks the end of all nodes. */
const end = () => traceEnds(run, plan)[Symbol.dispose]();

const timesIn = (trace: Trace) => Array.from(trace.of('leader-elected'), ({ timeNs }) => timeNs);

/** Ends the run if necessary, and returns the times of its events. */
function times(): readonly number[] {
  if (!existsSync(join(run, 'traces.json'))) end();
  return timesIn(readTraces(run, plan));
}

describe('the traces of a run', () => {
  test('are merged by time', () => {
    write('n1', elected(0, 1), elected(1, 3), elected(2, 6), '');
    write('n2', elected(0, 2), elected(1, 4), '');
    write('n3', '');
    expect(times()).toEqual([1, 2, 3, 4, 6]);
  });

  test('can be gone through more than once, and not to the end', () => {
    write('n1', elected(0, 1), elected(1, 3), '');
    end();
    const events = readTraces(run, plan).of('leader-elected');
    for (const { timeNs } of events) {
      expect(timeNs).toBe(1);
      break;
    }
    expect([...events]).toHaveLength(2);
    expect([...readTraces(run, plan).of('suffix-cut')]).toEqual([]);
  });

  test('are read without a line that a kill cut off, at the end and before the next start', () => {
    const cut = elected(1, 2).slice(0, 30);
    write('n1', elected(0, 1), cut, elected(0, 3), cut);
    expect(times()).toEqual([1, 3]);
  });

  test('of the first releases, whose events have no numbers, are read too', () => {
    const unnumbered = (timeNs: number) => elected(0, timeNs).replace('"number":0,', '');
    write('n1', unnumbered(1), unnumbered(2), unnumbered(4), '');
    write('n2', elected(0, 3), '');
    expect(times()).toEqual([1, 2, 3, 4]);
  });

  test.each([
    ['lacks a line', [elected(0, 1), elected(2, 3)], 'line 2 has event 2: expected 1'],
    ['lacks its first line', [elected(1, 3)], 'line 1 has event 1: expected 0'],
    ['has a broken line', [elected(0, 1), '{"no', elected(2, 3)], 'line 2 is not a complete event'],
    ['has two broken lines', [elected(0, 1), '{"no', 'de":'], 'line 2 is not a complete event'],
    ['has a line twice', [elected(0, 1), elected(1, 2), elected(1, 2)], 'line 3 has event 1'],
    ['goes back in time', [elected(0, 2), elected(1, 1)], 'line 2 is earlier than one before'],
    [
      'lacks a field',
      [elected(0, 1), elected(1, 2).replace('generation', 'gen'), elected(2, 3)],
      'line 2 is not a complete event',
    ],
    [
      'says something else in a field',
      [elected(0, 1).replace('"generation":1', '"generation":"1"'), elected(1, 3)],
      'line 1 is not a complete event',
    ],
    [
      'lacks a number',
      [elected(0, 1), elected(1, 2).replace('"number":1,', ''), elected(2, 3)],
      'line 2 is not a complete event',
    ],
  ])('are torn where one %s', (_, lines, message) => {
    write('n1', ...lines, '');
    expect(times).toThrow(
      expect.objectContaining({ name: 'TornTrace', message: expect.stringContaining(message) }),
    );
  });

  test('are refused where they have an event that no pattern declares', () => {
    write('n1', elected(0, 1), elected(1, 2).replace('elected', 'electd'), '');
    expect(times).toThrow(
      expect.objectContaining({
        code: 'data',
        message: expect.stringMatching(
          /nodes\/n1\/trace\.jsonl, line 2: no pattern of this dsp traces the event leader-electd$/,
        ) as string,
        hint: expect.stringContaining('did you mean leader-elected?') as string,
      }),
    );
  });

  test.each([
    ['is missing', (path: string) => rmSync(path), 'a trace is missing: nodes/n1/trace.jsonl'],
    ['is empty', (path: string) => writeFileSync(path, ''), 'has 0 of '],
    [
      'ends in the middle of a line',
      (path: string) => truncateSync(path, statSync(path).size - 9),
      'a trace is cut off',
    ],
  ])('are torn where one %s that was whole when the run ended', (_, damage, message) => {
    write('n1', elected(0, 1), '');
    expect(times()).toEqual([1]);
    damage(join(run, 'nodes/n1/trace.jsonl'));
    expect(times).toThrow(
      expect.objectContaining({ name: 'TornTrace', message: expect.stringContaining(message) }),
    );
  });

  test('are whole up to where one is cut off, and what remains behind it can be read', () => {
    write('n1', elected(0, 1), elected(1, 4), elected(2, 7), '');
    write('n2', elected(0, 3), elected(1, 5), '');
    end();
    write('n1', elected(0, 1), elected(1, 4), '');
    const tears: string[] = [];
    const trace = readTraces(run, plan, ({ message }) => void tears.push(message));
    const before: number[] = [];
    expect(() => {
      for (const { timeNs } of trace.of('leader-elected')) before.push(timeNs);
    }).toThrow('a trace is cut off');
    expect(before).toEqual([1, 3, 4]);
    expect(timesIn(trace.remains!)).toEqual([1, 3, 4, 5]);
    expect(tears).toEqual([expect.stringContaining('nodes/n1/trace.jsonl has ')]);
  });

  test('may lack events at their ends where nothing says how long they were', () => {
    write('n1', elected(0, 1), '');
    const trace = readTraces(run, plan);
    expect(() => timesIn(trace)).toThrow(
      expect.objectContaining({ sinceNs: 1, isMaybeWhole: true }),
    );
    expect(timesIn(trace.remains!)).toEqual([1]);
  });

  test.each(['missing', 'empty'])('are torn there too where one is %s', (how) => {
    write('n1', elected(0, 1), '');
    if (how === 'empty') write('n2', '');
    const tracing = { nodes: 2, invariants: ['one-leader-per-generation'] };
    expect(() => timesIn(readTraces(run, tracing))).toThrow(
      expect.objectContaining({
        message: `a trace is ${how}: nodes/n2/trace.jsonl`,
        isMaybeWhole: false,
      }),
    );
  });
});
