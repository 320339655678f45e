/**
 * Sums up vitest's JSON results for `.ci/run`. It prints the time of each file, the slowest first,
 * then each failed test, and as its last line `N passed, N failed`.
 *
 * These also count as failures: a flaky test, which failed and then passed when vitest repeated it;
 * a missing result; and with `--no-skips` a test that is skipped in all results. With
 * `--without-histories`, the skipped tests of the public histories are named, and are no failures.
 * Nor is a pair of the scoreboard that needed another seed, which is named too.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { parseArgs } from 'node:util';

interface Results {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numFailedTestSuites: number;
  readonly numPendingTests: number;
  readonly testResults: readonly FileResult[];
}

interface FileResult {
  readonly name: string;
  readonly startTime: number;
  readonly endTime: number;
  readonly assertionResults: readonly TestResult[];
}

interface TestResult {
  readonly fullName: string;
  readonly status: string;
  readonly tags?: readonly string[];
  /** The errors of all attempts, even if the last attempt passed. */
  readonly failureMessages?: readonly string[];
  /** The outcome of each seed with which a pair did not show its bug. */
  readonly meta?: { readonly missedSeeds?: readonly string[] };
}

const missing: Results = {
  numPassedTests: 0,
  numFailedTests: 1,
  numFailedTestSuites: 0,
  numPendingTests: 0,
  testResults: [],
};

const print = (line: string): void => void process.stdout.write(`${line}\n`);

/** `npm test` runs in a copy of the checkout. */
const inCheckout = (path: string): string => relative('.', path).replace(/^.*\/project\//, '');

const isFlaky = ({ status, failureMessages = [] }: TestResult): boolean =>
  status === 'passed' && failureMessages.length > 0;

const hasRun = ({ status }: TestResult): boolean => status === 'passed' || status === 'failed';

const needsHistories = ({ tags = [] }: TestResult): boolean => tags.includes('histories');

/** The tests of one step, each with its file in its name. */
const testsOf = ({ testResults }: Results): TestResult[] =>
  testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.map((test) => ({
      ...test,
      fullName: `${inCheckout(name)} > ${test.fullName}`,
    })),
  );

const namesOf = (tests: readonly TestResult[]): Set<string> =>
  new Set(tests.map(({ fullName }) => fullName));

function printTimes(step: string, results: Results): void {
  print(`::: ${step}: ${results.numPendingTests} skipped; seconds of each file`);
  const times = results.testResults
    .map(({ name, startTime, endTime }) => ({ name, seconds: (endTime - startTime) / 1000 }))
    .toSorted((a, b) => b.seconds - a.seconds);
  for (const { name, seconds } of times)
    print(`${seconds.toFixed(1).padStart(7)}  ${inCheckout(name)}`);
}

const { values, positionals } = parseArgs({
  options: { 'no-skips': { type: 'boolean' }, 'without-histories': { type: 'boolean' } },
  allowPositionals: true,
});
const tests: TestResult[] = [];
let passed = 0;
let failed = 0;
for (const path of positionals) {
  const results = existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Results) : missing;
  passed += results.numPassedTests;
  // A file that cannot even be loaded has no failed test in it, but it has failed.
  failed += results.numFailedTests === 0 ? results.numFailedTestSuites : results.numFailedTests;
  printTimes(basename(path, '.json'), results);
  tests.push(...testsOf(results));
}
const skipped = namesOf(tests).difference(namesOf(tests.filter(hasRun)));
const excused = values['without-histories'] === true ? tests.filter(needsHistories) : [];
const leftOut = skipped.intersection(namesOf(excused));
for (const name of leftOut) print(`::: left out: ${name}`);
if (leftOut.size > 0)
  print(
    `::: ${leftOut.size} left out, because ../shared/histories is missing; see CONTRIBUTING.md`,
  );
for (const { fullName, status, meta } of tests)
  if (status === 'passed' && meta?.missedSeeds?.length)
    print(`::: needed another seed (${meta.missedSeeds.join(', ')}): ${fullName}`);
for (const { fullName, failureMessages = [] } of tests.filter(isFlaky)) {
  // Vitest prints no error for a test that passes in the end.
  for (const message of failureMessages) print(message);
  print(`::: failed, and passed when repeated (flaky): ${fullName}`);
  passed--;
  failed++;
}
for (const { fullName, status } of tests)
  if (status === 'failed') print(`::: failed in every attempt: ${fullName}`);
if (values['no-skips'] === true)
  for (const name of skipped.difference(leftOut)) {
    print(`::: skipped in all steps: ${name}`);
    failed++;
  }
process.exitCode = failed === 0 ? 0 : 1;
print(`${passed} passed, ${failed} failed`);
