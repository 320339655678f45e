import { appendFileSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { timesPathOf } from '../../store/log-times.ts';
import type { ClusterLogs } from './cluster-record.ts';
import { type LogQuery, scanLogs } from './log-scan.ts';

function emptyLogs(): ClusterLogs {
  const folder = mkdtempSync(join(tmpdir(), 'log-scan-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'stdout.log');
  return { originNs: 0, logs: [{ node: 'n1', file: 'stdout.log', path }] };
}

function addLine({ logs }: ClusterLogs, timeNs: number, text: string): void {
  const { path } = logs[0]!;
  appendFileSync(path, `${text}\n`);
  appendFileSync(timesPathOf(path), `${timeNs} ${statSync(path).size}\n`);
}

const early: LogQuery = { nodes: ['n1'], fromNs: 0, causeNs: 0, toNs: 10, startNs: undefined };
const late: LogQuery = { nodes: ['n1'], fromNs: 20, causeNs: 20, toNs: 30, startNs: 20 };

test('each query gets the lines of its own period', () => {
  const cluster = emptyLogs();
  addLine(cluster, 5, 'opened');
  addLine(cluster, 25, 'closed');
  expect(scanLogs(cluster, [early, late])).toMatchObject([
    { rare: [{ text: 'opened' }], last: [] },
    { rare: [{ text: 'closed' }], last: [{ text: 'closed' }] },
  ]);
});

test('a scan is reused until a log or a query changes', () => {
  const cluster = emptyLogs();
  addLine(cluster, 5, 'opened');
  const first = scanLogs(cluster, [early]);
  expect(scanLogs(cluster, [early])).toBe(first);
  expect(scanLogs(cluster, [late])[0]!.rare).toEqual([]);
  addLine(cluster, 6, 'closed');
  expect(scanLogs(cluster, [early])[0]!.rare).toHaveLength(2);
});
