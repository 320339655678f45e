/** How `npm run bench:verdicts` selects, scores, resumes and prints its runs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { groupDescriptions } from '../bench/verdicts/groups.ts';
import { updatedPages, withBlocks } from '../bench/verdicts/pages.ts';
import { filesOf, twinKeyOf } from '../bench/verdicts/pair-files.ts';
import { invocationOf, type Pair, parsePair, readPairs } from '../bench/verdicts/pair.ts';
import { progressOf, readResults, type Result, saveResult } from '../bench/verdicts/results.ts';
import { type BoardRow, boardRows, readRows, saveRows } from '../bench/verdicts/rows.ts';
import { isAsExpected, type Observation, type Outcome, score } from '../bench/verdicts/score.ts';
import { parseSelection, type Trial, trialName, trialsOf } from '../bench/verdicts/selection.ts';
import { groupsTable, missesTable, summaryOf, totalsTable } from '../bench/verdicts/summary.ts';
import { terminalTable } from '../bench/verdicts/table.ts';
import { patternNamed, patternNames } from '../nodes/patterns/registry.ts';
import { readGallery } from '../scripts/examples/gallery.ts';
import type { Finding } from '../src/core/findings/verdict.ts';
import { scratchFolder } from '../src/core/host/scratch-folder.ts';

function pairWith(name: string, fields: object = {}): Pair {
  const expected = { kind: 'safety', finding: 'lost', text: 'gate failed', steps: ['kill:*'] };
  const file = { bug: 'loses data', command: 'dsp test', broken: 'BUG=1', expected, ...fields };
  return parsePair(name, JSON.stringify(file));
}

const loss = pairWith('loss', { groups: ['disks'], deciding: '--option sweep.only=kill' });
const vote = pairWith('vote', { knownMiss: 'too rare' });

const select = (args: string): Trial[] => trialsOf(parseSelection(args.split(' '), [loss, vote]));

const resultWith = (fields: Partial<Result>): Result => ({
  pair: 'loss',
  side: 'broken',
  form: 'whole',
  seed: 1,
  busyLoops: 0,
  outcome: 'found',
  seconds: 10,
  summary: '',
  run: JSON.stringify(fields),
  jobs: 3,
  cores: 2,
  dspDigest: 'd1',
  pairDigest: 'p1',
  ...fields,
});

describe('pairs', () => {
  test('each has its program, and a command that names neither a step nor the bug', () => {
    for (const pair of readPairs()) {
      expect(
        filesOf(pair).filter((path) => path.startsWith(pair.program) && /\.m?[jt]s$/.test(path)),
      ).not.toEqual([]);
      expect(pair.command).not.toMatch(/sweep\.only|--only|bug/i);
    }
  });

  test('each service of the gallery is a pair with the same build and needs', () => {
    const pairs = readPairs();
    for (const { name, needs, build } of readGallery()) {
      const pair = pairs.find(({ program }) => program === `examples/services/${name}`);
      expect([pair?.needs, pair?.build], name).toEqual([needs, build]);
    }
  });

  // The others have a cell for each invariant in checkers/observed/invariant-matrix.test.ts.
  test.each(patternNames.filter((name) => patternNamed(name)!.judgedBy))(
    'the pattern %s, which clients judge, has a pair whose finding names it',
    (name) => {
      const texts = readPairs().map(({ expected }) => String(expected.text));
      expect(texts.filter((text) => text.includes(`pattern +${name}`))).not.toEqual([]);
    },
  );

  test('a README is no part of a pair', () => {
    const program = 'bench/verdicts/programs/durability';
    expect(filesOf(pairWith('race-report', { program }))).not.toContain(`${program}/README.md`);
  });

  test.each([
    [{ broken: 'BUG=2', expected: { finding: 'stale' } }, true],
    [{ deciding: '--time-limit 5' }, false],
    [{ twin: 'FIXED=1' }, false],
    [{ prepare: ['dsp known'] }, false],
    [{ program: 'bench/verdicts/programs/raft' }, false],
    [{ expected: { twinText: 'assumed' } }, false],
  ])('pairs that differ in %j share their twin: %s', (fields, isShared) => {
    const program = 'bench/verdicts/programs/sets';
    const first = twinKeyOf(pairWith('race-report', { program }), 'deciding');
    const second = twinKeyOf(pairWith('bad-upgrade', { program, ...fields }), 'deciding');
    expect(first === second).toBe(isShared);
  });

  test('only leading assignments become variables', () => {
    const pair = pairWith('a', { command: 'A=b=c dsp test', deciding: '--option x=y' });
    expect(invocationOf(pair, 'broken', 'deciding')).toEqual({
      env: { A: 'b=c', BUG: '1' },
      args: ['test', '--option', 'x=y'],
    });
    expect(invocationOf(pair, 'twin', 'whole')).toEqual({ env: { A: 'b=c' }, args: ['test'] });
  });

  test('a twin may have its own deciding step', () => {
    const pair = pairWith('a', { deciding: '--only file', twinDeciding: '--only file.tmp' });
    expect(invocationOf(pair, 'broken', 'deciding').args.at(-1)).toBe('file');
    expect(invocationOf(pair, 'twin', 'deciding').args.at(-1)).toBe('file.tmp');
    expect(invocationOf(pair, 'twin', 'whole').args).not.toContain('--only');
  });

  test('flags go before a test command', () => {
    const pair = pairWith('a', { command: 'dsp explore -- npm test -- a', deciding: '--only b' });
    expect(invocationOf(pair, 'twin', 'deciding').args.join(' ')).toBe(
      'explore --only b -- npm test -- a',
    );
  });

  test.each([{ expected: { step: 'calm' } }, { expected: { text: '(' } }, { broken: '' }])(
    '%j is rejected with the name of its file',
    (fields) => {
      expect(() => pairWith('a', fields)).toThrow('pairs/a/pair.json');
    },
  );
});

describe('selection', () => {
  test.each(['loss', 'disks', 'sweeps', 'l*', 'loss disks'])(
    '%s selects both sides of one pair',
    (names) => {
      expect(select(`${names} --seeds 1`).map(trialName)).toEqual([
        'loss.broken.whole.seed-1',
        'loss.twin.whole.seed-1',
      ]);
    },
  );

  test('every pair runs a seed before any runs the next', () => {
    expect(select('--seeds 4-5 --only twin --deciding --busy 2').map(trialName)).toEqual([
      'loss.twin.deciding.seed-4.busy-2',
      'vote.twin.deciding.seed-4.busy-2',
      'loss.twin.deciding.seed-5.busy-2',
      'vote.twin.deciding.seed-5.busy-2',
    ]);
  });

  test('--depth first runs the whole command of sweeps only', () => {
    expect(select('--depth first --seeds 1 --only twin').map(trialName)).toEqual([
      'loss.twin.first.seed-1',
    ]);
    expect(invocationOf(loss, 'twin', 'first').args).toEqual(['test', '--depth', 'first']);
    const short = { ...loss, command: 'dsp test --depth first' };
    expect(invocationOf(short, 'twin', 'first').args).toEqual(['test', '--depth', 'first']);
  });

  test.each([
    'typo',
    '--depth all',
    '--depth first --deciding',
    '--depth first vote',
    '--seeds 0',
    '--seeds 5-4',
    '--seeds x',
    '--jobs 0',
    '--only both',
    '--busy x',
  ])('%s is rejected by name', (args) => {
    expect(() => select(args)).toThrow(args.split(' ')[0]);
  });
});

describe('scoring', () => {
  const finding: Finding = {
    type: 'lost',
    kind: 'safety',
    step: 'kill:all',
    summary: '',
    entries: [],
  };
  const observed = (exitCode: number, changes: Partial<Finding> = {}): Observation => ({
    exitCode,
    output: 'gate failed',
    verdict: { findings: [{ ...finding, ...changes }] },
  });

  test.each([
    [0, 'missed', 'passed'],
    [1, 'found', 'accused'],
    [2, 'unknown', 'unknown'],
    [70, 'error', 'error'],
  ])('exit status %i is %s for the bug and %s for the twin', (status, broken, twin) => {
    expect(score(loss, 'broken', observed(status))).toBe(broken);
    expect(score(loss, 'twin', observed(status))).toBe(twin);
  });

  test.each<[string, Outcome, Observation]>([
    ['another kind', 'misreported', observed(1, { kind: 'liveness' })],
    ['another finding', 'misreported', observed(1, { type: 'stale' })],
    ['other output', 'misreported', { ...observed(1), output: '' }],
    ['another step', 'wrong-step', observed(1, { step: 'slow-kill:all' })],
    ['no verdict', 'error', { ...observed(1), verdict: undefined }],
  ])('a failure with %s counts as %s', (_, outcome, observation) => {
    expect(score(loss, 'broken', observation)).toBe(outcome);
  });

  test('a note does not show the bug', () => {
    expect(score(pairWith('a', { expected: {} }), 'broken', observed(1, { kind: 'note' }))).toBe(
      'misreported',
    );
  });

  test('a refusal counts only with the expected reason, and only for the broken side', () => {
    const pair = pairWith('a', { expected: { refusal: 'not joined' } });
    const refused = { ...observed(69), output: 'the nodes are not joined' };
    expect(score(pair, 'broken', refused)).toBe('found');
    expect(score(pair, 'twin', refused)).toBe('accused');
    expect(score(pair, 'broken', observed(69))).toBe('error');
  });

  test('a hint excuses an unknown twin, but not an accused one', () => {
    const pair = pairWith('a', { expected: { twinHint: 'not-leader' } });
    const output = 'throw not-leader';
    expect(score(pair, 'twin', { ...observed(2), output })).toBe('passed');
    expect(score(pair, 'twin', { ...observed(64), output })).toBe('passed');
    expect(score(pair, 'twin', { ...observed(70), output })).toBe('error');
    expect(score(pair, 'twin', observed(2))).toBe('unknown');
    expect(score(pair, 'twin', { ...observed(1), output })).toBe('accused');
  });

  test.each([
    [{ warning: 'half done' }, 'half done', 'found', 'accused'],
    [{ warning: 'half done' }, '', 'missed', 'passed'],
    [{ twinText: '60 s' }, '60 s', 'missed', 'passed'],
    [{ twinText: '60 s' }, '', 'missed', 'misreported'],
  ])('with %j, a pass that prints %j is %s or %s', (expected, output, broken, twin) => {
    const pair = pairWith('a', { expected });
    expect(score(pair, 'broken', { ...observed(0), output })).toBe(broken);
    expect(score(pair, 'twin', { ...observed(0), output })).toBe(twin);
  });

  test('an unknown sweep has found a bug only if it prints the expected warning', () => {
    const pair = pairWith('a', { expected: { warning: 'half done' } });
    const warned = { ...observed(2), output: 'half done' };
    expect(score(pair, 'broken', warned)).toBe('found');
    expect(score(pair, 'twin', warned)).toBe('unknown');
    expect(score(pair, 'broken', { ...warned, output: '' })).toBe('unknown');
  });

  test('one run in ten may miss the bug', () => {
    const results = [resultWith({ outcome: 'missed' }), ...Array<Result>(9).fill(resultWith({}))];
    expect(isAsExpected(loss, results)).toBe(true);
    expect(isAsExpected(loss, results.slice(0, 9))).toBe(false);
  });

  test('--depth first may miss the bug, but not accuse the twin', () => {
    expect(isAsExpected(loss, [{ side: 'broken', outcome: 'missed' }], 'first')).toBe(true);
    expect(isAsExpected(loss, [{ side: 'twin', outcome: 'accused' }], 'first')).toBe(false);
  });

  test('a known miss excuses neither an error nor a twin that does not pass', () => {
    expect(isAsExpected(vote, [{ side: 'broken', outcome: 'missed' }])).toBe(true);
    expect(isAsExpected(vote, [{ side: 'broken', outcome: 'error' }])).toBe(false);
    expect(isAsExpected(vote, [{ side: 'twin', outcome: 'accused' }])).toBe(false);
    expect(isAsExpected(vote, [{ side: 'twin', outcome: 'unknown' }])).toBe(false);
  });
});

describe('resuming', () => {
  const trials = select('loss --only broken --seeds 2');
  const resume = (...saved: Result[]) => progressOf(trials, saved, 'd1', new Map([['loss', 'p1']]));

  test('keeps a saved miss, and repeats a result that was not saved completely', () => {
    using out = scratchFolder();
    const miss = resultWith({ outcome: 'missed' });
    saveResult(out.path, miss);
    writeFileSync(join(out.path, 'trials', `${trialName(trials[1]!)}.partial`), '{"pa');
    expect(resume(...readResults(out.path))).toEqual({
      done: [miss],
      waiting: [trials[1]],
      changedPairs: [],
    });
  });

  test.each<Partial<Result>>([{ form: 'deciding' }, { busyLoops: 2 }, { seed: 3 }])(
    'does not count a result with %j',
    (fields) => {
      expect(resume(resultWith(fields))).toMatchObject({ done: [], waiting: trials });
    },
  );

  test('repeats a pair that has changed', () => {
    expect(resume(resultWith({ pairDigest: 'p0' }))).toEqual({
      done: [],
      waiting: trials,
      changedPairs: ['loss'],
    });
  });

  test('refuses the results of another dsp, even those of another pair', () => {
    expect(() => resume(resultWith({ pair: 'vote', dspDigest: 'd0' }))).toThrow('other sources');
  });
});

describe('rows', () => {
  const outcomes: Outcome[] = ['found', 'wrong-step', 'missed', 'misreported', 'unknown'];
  const results = [
    ...outcomes.map((outcome) => resultWith({ outcome })),
    resultWith({ side: 'twin', outcome: 'accused', seconds: 30 }),
  ];
  const rows = boardRows([loss, vote], results);

  test("the terminal's table counts each outcome", () => {
    const cells = terminalTable([loss], results).split('\n')[1]!.split(/ {2,}/);
    expect(cells.join('|')).toBe('loss|whole|2 of 5|2|1|1 of 2|1 of 1|0|10 / 30');
  });

  test('are read as they were saved', () => {
    using folder = scratchFolder();
    const path = join(folder.path, 'rows.jsonl');
    const saved = boardRows([loss, vote], [resultWith({ pair: 'vote' })], rows);
    saveRows(saved, path);
    expect(readRows(path)).toEqual(saved);
  });

  test('a row is kept until its pair is measured again or removed', () => {
    expect(boardRows([loss, vote], [resultWith({ pair: 'vote' })], rows)).toContainEqual(rows[0]);
    expect(boardRows([loss], [resultWith({})], rows)).toMatchObject([{ broken: { runs: 1 } }]);
    expect(boardRows([vote], [], rows)).toEqual([]);
  });

  test.each(['deciding', 'first'] as const)(
    'results of the form %s keep the other rows',
    (form) => {
      const both = [resultWith({ form }), resultWith({ form, side: 'twin', outcome: 'passed' })];
      expect(boardRows([loss], both, rows)).toEqual(boardRows([loss], [...results, ...both]));
    },
  );

  test('results of one side keep the other, and a miss does not add to the seconds', () => {
    const broken = [
      resultWith({ dspDigest: 'd2' }),
      resultWith({ dspDigest: 'd2', outcome: 'missed', seconds: 500 }),
    ];
    expect(boardRows([loss], broken, rows)).toMatchObject([
      { broken: { runs: 2, found: 1, seconds: 10, dsp: 'd2' }, twin: rows[0]!.twin },
    ]);
  });

  test('the table of misses has each wrong outcome, and pairs that have not run', () => {
    expect(missesTable([loss, vote], rows).split('\n').slice(2)).toEqual([
      '| `loss` | loses data | missed in 2 of 5 `whole` runs; unknown in 1 of 5 `whole` runs; ' +
        'found in an unexpected step in 1 of 5 `whole` runs; ' +
        'twin accused in 1 of 1 `whole` runs | - |',
      '| `vote` | loses data | not measured | too rare |',
    ]);
  });

  test('the table of misses leaves out a pair that was right, unless it is a known miss', () => {
    const right = boardRows([loss, vote], [resultWith({}), resultWith({ pair: 'vote' })]);
    expect(missesTable([loss, vote], right).split('\n').slice(2)).toEqual([
      '| `vote` | loses data | - | too rare |',
    ]);
  });

  test('the table of misses has a twin that was unknown', () => {
    const unknown = boardRows([loss], [resultWith({ side: 'twin', outcome: 'error' })]);
    expect(missesTable([loss], unknown)).toContain('| twin unknown in 1 of 1 `whole` runs |');
  });
});

describe('the totals', () => {
  const pairs = [loss, vote, pairWith('late', { deciding: '--time-limit 5' })];
  const results = [
    resultWith({}),
    resultWith({ pair: 'vote', form: 'deciding' }),
    resultWith({ pair: 'late', form: 'deciding', seed: 2 }),
    resultWith({ pair: 'late', form: 'deciding', outcome: 'unknown' }),
    resultWith({ side: 'twin', outcome: 'accused', run: 'shared' }),
    resultWith({ pair: 'vote', side: 'twin', outcome: 'accused', run: 'shared' }),
    resultWith({ pair: 'late', form: 'deciding', side: 'twin', outcome: 'passed' }),
  ];

  const rowsWith = (...more: Result[]): BoardRow[] => boardRows(pairs, [...results, ...more]);

  test('count whole commands, and no known miss as found', () => {
    expect(totalsTable(pairs, rowsWith())).toContain('it | 1 of 2 | 2 of 2 | 0 of 4 | 4 of 4 |');
  });

  test('count a deciding step apart, until the whole command is measured', () => {
    expect(totalsTable(pairs, rowsWith())).toContain('step | 0 of 1 | 0 of 1 | 1 of 2 | 1 of 2 |');
    const rows = rowsWith(
      resultWith({ pair: 'late' }),
      resultWith({ pair: 'late', side: 'twin', outcome: 'unknown' }),
    );
    expect(totalsTable(pairs, rows)).toContain('it | 2 of 3 | 2 of 3 | 1 of 6 | 6 of 6 |');
    expect(totalsTable(pairs, rows)).toContain('step | - | - | - | - |');
  });

  test('say how many bugs --depth first finds', () => {
    expect(totalsTable(pairs, rowsWith())).toContain('first` | - |');
    expect(totalsTable(pairs, rowsWith(resultWith({ form: 'first' })))).toContain(
      'first` | 1 of 1 | - |',
    );
  });

  test('of a group count only its pairs', () => {
    expect(groupsTable(pairs, rowsWith())).toContain('| `disks` | 1 | 1 of 1 | - |');
  });

  test("the track record's lines tell whole commands from deciding steps", () => {
    const rows = rowsWith(resultWith({ form: 'first', outcome: 'missed' }));
    expect(summaryOf(pairs, rows).split('\n')).toEqual([
      expect.stringMatching(/3 bugs, 2 were tested with the whole command .* found 1\.$/),
      expect.stringMatching(/^For 1, only the step .* found 0\. `--depth first` found 0 of 1\.$/),
      expect.stringMatching(/accused 2 of 2 .* whole command, 0 of 1 with that step/),
      '0 of 0 at that depth.',
    ]);
  });
});

describe('the pages', () => {
  test('show the saved rows; npm run bench:verdicts -- --write updates them', () => {
    for (const [path, text] of updatedPages(readPairs(), readRows()))
      expect(readFileSync(path, 'utf8')).toBe(text);
  });

  test('describe exactly the groups that pairs name', () => {
    const groups = readPairs().flatMap((pair) => pair.groups);
    expect(new Set(groups)).toEqual(new Set(Object.keys(groupDescriptions)));
  });

  test('a block replaces only the text between its markers', () => {
    const page = 'A\n<!-- totals -->\nold\n<!-- /totals -->\nB';
    expect(withBlocks(page, { totals: 'new' })).toBe(page.replace('old', 'new'));
    expect(() => withBlocks(page, { misses: 'new' })).toThrow('markers of misses');
  });
});
