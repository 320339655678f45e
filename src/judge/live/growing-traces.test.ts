import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { growingTraces } from './growing-traces.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-live-'))));
afterEach(() => rmSync(folder, { recursive: true }));

const elected = (node: string, number: number, timeNs: number, generation: number) =>
  `${JSON.stringify({ node, number, timeNs, event: 'leader-elected', generation })}\n`;

function write(node: string, text: string): void {
  mkdirSync(join(folder, 'nodes', node), { recursive: true });
  appendFileSync(join(folder, 'nodes', node, 'trace.jsonl'), text);
}

const open = () =>
  growingTraces({ folder, nodes: 2, checks: [{ checker: 'one-leader-per-generation' }] });

describe('traces that grow', () => {
  test('have a violation reported once both of its events are old enough', () => {
    using traces = open();
    write('n1', elected('n1', 0, 10, 1));
    expect(traces.judge(20)).toEqual([]);
    const line = elected('n2', 0, 30, 1);
    write('n2', line.slice(0, 20));
    expect(traces.judge(29)).toEqual([]);
    write('n2', line.slice(20));
    expect(traces.judge(29)).toEqual([]);
    const summary = 'n1 and n2 both led generation 1';
    const checker = 'one-leader-per-generation';
    expect(traces.judge(30)).toEqual([{ checker, type: checker, summary }]);
    expect(traces.judge(40)).toEqual([]);
  });

  test('have none from a node that wrote an event too late', () => {
    using traces = open();
    write('n1', elected('n1', 0, 10, 1));
    expect(traces.judge(20)).toEqual([]);
    write('n2', elected('n2', 0, 15, 2) + elected('n2', 1, 30, 1));
    expect(traces.judge(40)).toEqual([]);
  });
});
