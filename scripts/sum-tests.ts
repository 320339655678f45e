/**
 * Prints the time of each file in vitest's JSON results, the slowest first, and sums the results up
 * in a last line, `N passed, N failed`. A missing result counts as a failure.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, relative } from 'node:path';

interface Results {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numFailedTestSuites: number;
  readonly numPendingTests: number;
  readonly testResults: readonly { name: string; startTime: number; endTime: number }[];
}

const missing: Results = {
  numPassedTests: 0,
  numFailedTests: 1,
  numFailedTestSuites: 0,
  numPendingTests: 0,
  testResults: [],
};

const print = (line: string): void => void process.stdout.write(`${line}\n`);

let [passed, failed] = [0, 0];
for (const path of process.argv.slice(2)) {
  const results = existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Results) : missing;
  passed += results.numPassedTests;
  // A file that cannot even be loaded has no failed test in it, but it has failed.
  failed += results.numFailedTests === 0 ? results.numFailedTestSuites : results.numFailedTests;
  print(`::: ${basename(path, '.json')}: ${results.numPendingTests} skipped; seconds of each file`);
  const times = results.testResults
    .map(({ name, startTime, endTime }) => ({ name, seconds: (endTime - startTime) / 1000 }))
    .toSorted((a, b) => b.seconds - a.seconds);
  for (const { name, seconds } of times)
    print(
      `${seconds.toFixed(1).padStart(7)}  ${relative('.', name).replace(/^.*\/project\//, '')}`,
    );
}
print(`${passed} passed, ${failed} failed`);
