import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { etcd } from '../../../nodes/etcd/system.ts';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import { nodeId } from '../../core/model/ids.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { eventNotes } from '../verdict/event-notes.ts';
import { watchEvents } from './event-watch.ts';

const n1 = nodeId(1);
const events = {
  election: { log: /became leader/g },
  snapshot: { log: 'saved snapshot' },
  segment: { file: 'wal/*.wal' },
};

/** Watches a node whose data folder is out of reach, and which has already held an election. */
function watching(isVirtual = false) {
  const runFolder = mkdtempSync(join(tmpdir(), 'dsp-events-'));
  onTestFinished(() => rmSync(runFolder, { recursive: true }));
  mkdirSync(join(runFolder, 'nodes/n1'), { recursive: true });
  const log = (text: string) => appendFileSync(join(runFolder, 'nodes/n1/stderr.log'), text);
  log('n1 became leader\n');
  const system = { roles: etcd.roles, events };
  const watch = watchEvents(
    system,
    { nodes: { ids: [n1] }, topology: topologyOf({ nodes: 1 }) },
    { runFolder, isVirtual },
  )!;
  onTestFinished(() => watch[Symbol.dispose]());
  const marks: Entry[] = [];
  watch.begin({
    note(f, value) {
      marks.push({ index: marks.length, timeNs: 0, process: phaseProcess, type: 'info', f, value });
    },
  });
  return { log, watch, summaries: () => eventNotes(marks).map(({ summary }) => summary) };
}

test('counts whole lines that were logged since the load began', () => {
  const { log, watch, summaries } = watching();
  log('n1 became leader\nn1 became leader\nsaved snapshot');
  watch.flush();
  expect([watch.countOf('election', n1), watch.countOf('snapshot', n1)]).toEqual([2, 0]);
  expect(summaries()[0]).toMatch(/^the run never reached the event snapshot;/);
  log('\n');
  watch.flush();
  expect(summaries()).toEqual([expect.stringContaining('cannot observe the event segment')]);
});

test('does not claim that an event which it cannot observe never happened', () => {
  expect(watching(true).summaries()).toEqual([
    expect.stringContaining('cannot observe the events election, snapshot, segment'),
  ]);
});
