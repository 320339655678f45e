import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { invalidRun } from '../../../test/support/judged-run.ts';
import type { Entry } from '../../core/history/entry.ts';
import { clusterFolder } from '../../store/clusters.ts';
import { writeReproduction } from '../../store/reproduction.ts';
import { writeVerdict } from '../../store/run-folder.ts';
import { faultsOf } from '../faults.ts';
import type { JudgedRun } from '../text/judged-run.ts';
import { junitXml } from '../text/junit.ts';
import { summaryMarkdown } from '../text/summary.ts';
import { closingText, plain } from '../text/terminal.ts';
import { readJudgedRun } from '../text/write-gate-files.ts';
import { withoutLocalPaths } from './portable.ts';
import { readBriefs } from './read-briefs.ts';

const order = ['n1', 'n2', 'n3'];
const killed = {
  leader: 'n1',
  crash: 'kill',
  point: 'before the sync of log',
  reachedBy: ['n2'],
  reachedMsAgo: 500,
  after: { n2: 'dead' },
};
const loss = {
  state: 'data-lost',
  changes: [{ file: 'log', kind: 'cut', start: 10, end: 90, ageMs: 5600 }],
};
const restarted = { evidence: { before: { n2: 'dead' } } };

/** n2 is killed before a sync, loses that write in a power loss, and then cannot start. */
const entries = (
  [
    [1, 'nemesis:crash-point', 'invoke', 'start', { order }],
    [5, 'nemesis:crash-point', 'ok', 'start', { order, evidence: killed }],
    [6, 'nemesis:crash-point', 'invoke', 'stop', null],
    [7, 'nemesis:crash-point', 'ok', 'stop', restarted],
    [9, 'nemesis:power-loss', 'invoke', 'start', { order }],
    [
      10,
      'nemesis:power-loss',
      'ok',
      'start',
      { order, evidence: { leader: 'n2', after: { n2: 'dead' }, struck: { n2: loss } } },
    ],
    [11, 'nemesis:power-loss', 'invoke', 'stop', null],
    [12, 'phase', 'info', 'node-exited', { node: 'n2', how: 'exit code 1' }],
    [13, 'nemesis:power-loss', 'info', 'stop', restarted],
  ] as const
).map(([seconds, process, type, f, value], index): Entry => ({
  index,
  timeNs: seconds * 1e9,
  process,
  type,
  f,
  value,
}));

const log = [
  [0, 'kv version 1.2.3 on 10.0.0.1'],
  [8, `serving ${'\xff'.repeat(50)} with password=Zq81xLw93kTr`],
  [12, `hole in /home/ann/results/nodes/n2/data/log: ${'\0'.repeat(500)}`],
  [14, 'FATAL of the next start'],
] as const;

function recordedRun(cluster = 1): JudgedRun {
  const folder = mkdtempSync(join(tmpdir(), 'brief-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const own = clusterFolder(folder, cluster);
  const header = {
    format: 'dsp-history',
    version: 1,
    originNs: 0,
    startedAt: '2026-01-01T00:00:00.000Z',
  };
  for (const node of ['n1', 'n2']) mkdirSync(join(own, 'nodes', node), { recursive: true });
  writeFileSync(
    join(own, 'history.jsonl'),
    [header, ...entries].map((each) => `${JSON.stringify(each)}\n`).join(''),
  );
  let size = 0;
  writeFileSync(join(own, 'nodes/n1/stdout.log'), log[0][1]);
  writeFileSync(
    join(own, 'nodes/n2/stderr.log'),
    log.map(([, text]) => `${text}\n`).join(''),
    'latin1',
  );
  writeFileSync(
    join(own, 'nodes/n2/stderr.times'),
    log.map(([seconds, text]) => `${seconds * 1e9} ${(size += text.length + 1)}\n`).join(''),
  );
  const findings = [
    { type: 'unexpected-exit', kind: 'liveness', summary: 'n2 exited', entries: [7], cluster },
  ] as const;
  const { plan, verdict } = invalidRun('n2 exited', { findings });
  writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));
  writeVerdict(folder, { ...verdict, checks: [{ ...verdict.checks[0]!, findings }] });
  return readJudgedRun(folder);
}

test.each([1, 2])('a brief has the faults, roles and files of its own cluster %i', (cluster) => {
  const [brief] = readBriefs(recordedRun(cluster));
  expect(brief!.events.map(({ text }) => text)).toEqual([
    'kill -9 of n2 (follower) just before the sync of log. Restarted at 6.000 s.',
    'Power loss of n2 (leader): unsynced data is lost. Restarted at 11.000 s.',
    'n2 exits unexpectedly (exit code 1).',
  ]);
  expect(brief!.files).toMatchObject([
    {
      path: 'log',
      change: 'cut from 90 to 10 bytes, unsynced for 5.6 s, since before the crash at 4.500 s',
    },
  ]);
});

test('the bar of a crash at a point begins at the crash', () => {
  expect(faultsOf(entries, [], 13e6).map(({ startUs }) => startUs)).toEqual([4.5e6, 9e6]);
});

test('the last lines of a node are those of the start that exited', () => {
  expect(readBriefs(recordedRun())[0]!.logLines).toMatchObject([
    { timeNs: 12e9, text: 'hole in $DATA/log: [500 × NUL]', remark: 'just before its exit' },
    { timeNs: 8e9, remark: 'once' },
  ]);
});

test('summary.md has the logged version, and no secret or local path', () => {
  const run = recordedRun();
  const replay = 'npx dsp test --config /home/ann/kv.ts --option password=Hv72kPq05mWz --seed 1';
  const text = summaryMarkdown({ ...run, verdict: { ...run.verdict, replay } });
  expect(text).toContain('--seed 1 --scenario scenario.ts');
  expect(text).toContain('its log says "kv version 1.2.3"');
  for (const hidden of [run.folder, '/home/', 'Zq81xLw93kTr', 'Hv72kPq05mWz', 'report.html'])
    expect(text).not.toContain(hidden);
});

test("a suggested scenario's command keeps the run's flags, but for those of its faults", () => {
  const run = recordedRun();
  const replay =
    "npx dsp test --nemesis partition --option partition.shape=one --option 'a=b --jobs 2' --seed 1";
  expect(readBriefs({ ...run, verdict: { ...run.verdict, replay } })[0]!.scenario?.command).toBe(
    "npx dsp test --option 'a=b --jobs 2' --seed 1 --scenario scenario.ts",
  );
});

test('a run of a scenario shows that one, and suggests no other', () => {
  const run = recordedRun();
  writeFileSync(join(run.folder, 'scenario.ts'), '// as the user wrote it');
  expect(summaryMarkdown(run)).toContain('// as the user wrote it');
  expect(summaryMarkdown(run)).not.toContain('not yet');
});

const outputsOf = (run: JudgedRun): string[] => [
  closingText(run, plain).join('\n'),
  junitXml([run]),
  summaryMarkdown(run),
];

test('a command is a reproduction only in the simulator, or once it was seen to fail', () => {
  const run = recordedRun();
  const claim = /repeat:? +(npx )?dsp|reproduce/;
  for (const text of outputsOf(run)) expect(text).not.toMatch(claim);
  for (const text of outputsOf({ ...run, plan: { ...run.plan, runtime: 'sim' } }))
    expect(text).toMatch(claim);
  const measured = { finding: { type: 'unexpected-exit' }, steps: [], failures: 4, runs: 10 };
  writeReproduction(run.folder, { ...measured, command: 'npx dsp test --scenario a/scenario.ts' });
  for (const text of outputsOf(readJudgedRun(run.folder))) {
    expect(text).toMatch(claim);
    expect(text).toContain('fails 4 times in 10');
  }
  writeReproduction(run.folder, { ...measured, command: 'npx dsp test ; echo planted' });
  for (const text of outputsOf(readJudgedRun(run.folder))) expect(text).not.toContain('planted');
});

test('a damaged history leaves the symptom, and says so', () => {
  const run = recordedRun();
  writeFileSync(join(run.folder, 'history.jsonl'), 'x\n');
  expect(readBriefs(run)).toMatchObject([
    { symptom: 'n2 exited', events: [], notes: [expect.stringContaining('cannot be shown')] },
  ]);
});

test.each([
  ['open /home/ann/kv/conf.yml: denied', 'open …/conf.yml: denied'],
  ['at /root/.cargo/src/redb-4.1.0/src/db.rs:2', 'at …/redb-4.1.0/src/db.rs:2'],
  [
    'GET /home/feed, http://n1/tmp/a and /dsp/key-2',
    'GET /home/feed, http://n1/tmp/a and /dsp/key-2',
  ],
])('%s is shared as %s', (text, shared) => {
  expect(withoutLocalPaths(text)).toBe(shared);
});
