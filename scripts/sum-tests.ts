/**
 * Prints the time of each file in vitest's JSON results, the slowest first, and sums the results up
 * in a last line, `N passed, N failed`. A missing result counts as a failure, and with
 * `--no-skips` so does a test that is skipped in all results.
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
  readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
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

const { values, positionals } = parseArgs({
  options: { 'no-skips': { type: 'boolean' } },
  allowPositionals: true,
});
const ran = new Set<string>();
const skipped = new Set<string>();
let passed = 0;
let failed = 0;
for (const path of positionals) {
  const results = existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Results) : missing;
  passed += results.numPassedTests;
  // A file that cannot even be loaded has no failed test in it, but it has failed.
  failed += results.numFailedTests === 0 ? results.numFailedTestSuites : results.numFailedTests;
  print(`::: ${basename(path, '.json')}: ${results.numPendingTests} skipped; seconds of each file`);
  const times = results.testResults
    .map(({ name, startTime, endTime }) => ({ name, seconds: (endTime - startTime) / 1000 }))
    .toSorted((a, b) => b.seconds - a.seconds);
  for (const { name, seconds } of times)
    print(`${seconds.toFixed(1).padStart(7)}  ${inCheckout(name)}`);
  for (const { name, assertionResults } of results.testResults)
    for (const { fullName, status } of assertionResults)
      (['passed', 'failed'].includes(status) ? ran : skipped).add(
        `${inCheckout(name)} > ${fullName}`,
      );
}
if (values['no-skips'] === true)
  for (const name of skipped.difference(ran)) {
    print(`::: skipped in all steps: ${name}`);
    failed++;
  }
process.exitCode = failed === 0 ? 0 : 1;
print(`${passed} passed, ${failed} failed`);
