import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import { traceOf } from '../../core/model/trace.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { readNodeLogs } from '../../store/node-logs.ts';
import { lastLines } from './last-lines.ts';

const crash: Finding = { type: 'unexpected-exit', kind: 'liveness', summary: '', entries: [0] };

/** n1 exits at 1000 ms, and healing begins at 1100 ms. */
function quoted(printed: Readonly<Record<number, string>>, finding = crash): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-last-lines-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'nodes/n1'), { recursive: true });
  let log = '';
  let stamps = '';
  for (const [ms, text] of Object.entries(printed)) {
    log += `${text}\n`;
    stamps += `${Number(ms) * 1e6} ${log.length}\n`;
  }
  writeFileSync(join(folder, 'nodes/n1/stderr.log'), log);
  writeFileSync(join(folder, 'nodes/n1/stderr.times'), stamps);
  const entries = [
    { timeNs: 1e9, process: phaseProcess, type: 'info', f: 'node-exited', value: { node: 'n1' } },
    { timeNs: 1.1e9, process: 'nemesis:kill', type: 'invoke', f: 'stop', value: null },
  ].map((entry, index) => Object.assign(entry, { index }) as Entry);
  const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
  const history = { header, entries, torn: false };
  const logs = () => readNodeLogs(folder);
  return lastLines(finding, { history, trace: traceOf([]), nodes: [], logs });
}

test('a crash quotes the lines before it, with one frame of a stack and none of the restart', () => {
  const stack = `Error: no disk\n${'    at save (a.js:1:1)\n'.repeat(20)}}\n\nNode.js v24.0.0`;
  expect(quoted({ 900: '\u001B[1msaving', 1020: stack, 1150: 'listening' })).toEqual([
    'Last lines of n1: saving ⏎ Error: no disk ⏎ at save (a.js:1:1)',
  ]);
});

test('a silent node and another finding quote nothing', () => {
  expect(quoted({ 1150: 'listening' })).toEqual([]);
  expect(quoted({ 900: 'saving' }, { ...crash, type: 'stall' })).toEqual([]);
});
