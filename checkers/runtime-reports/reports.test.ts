/** The fixtures are the output of small programs, each with one planted bug or two. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { CheckResult } from '../../src/core/findings/verdict.ts';
import { traceOf } from '../../src/core/model/trace.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import { phase } from '../availability/history.fixture.ts';
import { historyOf } from '../check-history.ts';
import { logPatternsFrom } from '../log-patterns.ts';
import { leakDetectionOff } from './leak-detection.ts';

const outputOf = (name: string): string =>
  readFileSync(`test/fixtures/runtime-reports/${name}.txt`, 'utf8');

async function check(output: string, options = {}, linesBeforeLoad = 0): Promise<CheckResult> {
  const history = historyOf(phase('load', { logLines: { n1: { 'stderr.log': linesBeforeLoad } } }));
  const logs = () => [{ node: 'n1', file: 'stderr.log', lines: output.split('\n') }];
  return logPatternsFrom(options).check(
    { history, trace: traceOf([]), nodes: [], logs },
    defaultBudget,
  );
}

const titlesOf = ({ findings }: CheckResult) => [...new Set(findings.map(({ title }) => title))];

test.for([
  ['go-race', 'data race in main.(*S).bump', 'data race in main.(*S).put'],
  ['tsan', 'data race in bump'],
  ['tsan-cpp', 'data race in Log::add(int, int) and Log::size() const'],
  ['asan-overflow', 'heap-buffer-overflow in copy'],
  ['asan-segv', 'SEGV in main'],
  ['lsan', 'memory leak in lose'],
  [
    'ubsan',
    "undefined behaviour in a.c: signed integer overflow: _ cannot be represented in type 'int'",
  ],
])(
  'a report of %s is a violation that names the code, even before the load',
  async ([name, ...titles]) => {
    const result = await check(outputOf(name!), {}, 1000);
    expect(result.verdict).toEqual({ verdict: 'invalid', kind: 'safety' });
    expect(titlesOf(result)).toEqual(titles);
  },
);

test.for([
  ['java', 'java.lang.IllegalStateException: closed'],
  ['python', 'OSError: closed'],
])('an uncaught exception of a %s thread is a violation', async ([name, title]) => {
  expect(await check(outputOf(name!))).toMatchObject({
    verdict: { verdict: 'invalid' },
    findings: [{ type: 'thread-exception', title }],
  });
  expect(await check(outputOf(name!).repeat(2), { patterns: 'oops' })).toMatchObject({
    verdict: { verdict: 'valid' },
    findings: [{ type: 'thread-exception', warning: true, title }],
  });
});

test('a run without leak detection passes, and says so', async () => {
  const history = historyOf([...phase(leakDetectionOff, { nodes: ['n2'] }), ...phase('load')]);
  const input = { history, trace: traceOf([]), nodes: [], logs: () => [] };
  const { verdict, findings } = await logPatternsFrom({}).check(input, defaultBudget);
  expect(verdict.verdict).toBe('valid');
  expect(findings[0]!.summary).toMatch(/^memory leaks of n2: LeakSanitizer is off/);
});

test('the panic of a Rust thread is a violation, like any panic', async () => {
  expect((await check(outputOf('rust'))).findings).toMatchObject([{ kind: 'safety' }]);
});

test('a coloured report that a kill has cut off counts, and does not hide the next', async () => {
  const torn = '\u001B[1mWARNING: ThreadSanitizer: data race (pid=1)\u001B[0m\n';
  expect(titlesOf(await check(torn + outputOf('lsan')))).toEqual([
    'data race',
    'memory leak in lose',
  ]);
});

test.for([
  ['oops', 'data-race'],
  ['WARNING: ThreadSanitizer', 'log-pattern'],
])('with the custom pattern %s, a race is reported once, as %s', async ([patterns, type]) => {
  expect((await check(outputOf('tsan'), { patterns })).findings).toMatchObject([{ type }]);
});

test.for([
  'built with AddressSanitizer: yes',
  'handler.go:12: runtime error: index out of range',
  '==1==ERROR: AddressSanitizer: out of memory: allocator is trying to allocate 0x10 bytes',
  'WARNING: ThreadSanitizer: memory layout is incompatible, possibly due to high-entropy ASLR.',
])('"%s" is not a report', async (line) => {
  expect((await check(line)).findings).toEqual([]);
});
