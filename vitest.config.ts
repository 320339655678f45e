import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

// Many tests start programs of ours. Those start much sooner when Node keeps what it has compiled,
// as `dsp` lets it.
process.env['NODE_COMPILE_CACHE'] ??= join(tmpdir(), 'node-compile-cache');

/**
 * End-to-end tests that need the host for themselves: they judge how busy it is, clean up what any
 * run has left, or use up something that all runs need.
 */
const alone = ['test/e2e/{bad-starts,clean,docker-host,kills,overloaded-host,sweep-jobs}.test.ts'];

/** End-to-end files that take minutes. One that started late would run on while cores are idle. */
const longest =
  /\/(docker-ci-jobs|docker-other-daemons|gallery-languages|installation|readme|(raft-)?tutorial)\.test\.ts$/;

/** Files that depend on many parts at once. A long run should show their failures early. */
const broadest =
  /\/(explore|sweep|gallery|examples|lost-reply|released-runs|simulated-wire)[\w-]*\.test\.ts$/;

/** Vitest orders files by their size unless it has run them before. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // oxlint-disable-next-line unicorn/no-array-sort -- This is the sequencer's method.
    const sorted = await super.sort(files);
    const rankOf = ({ moduleId }: TestSpecification): number => {
      if (longest.test(moduleId)) return 0;
      return broadest.test(moduleId) ? 1 : 2;
    };
    return sorted.toSorted((left, right) => rankOf(left) - rankOf(right));
  }
}

/** `npm run test:long` sets a size, and so does anyone who wants to run one of the long files. */
const hasSize = process.env['DSP_TEST_SIZE'] !== undefined;

const setupFiles = ['test/support/seeded.ts'];

const tags = [
  { name: 'full', description: 'Left out of the quick CI run, though its file is in it.' },
  { name: 'histories', description: 'Reads public histories, which a clone does not have.' },
];

const endToEnd = {
  tags,
  setupFiles: [...setupFiles, 'test/support/evidence/setup.ts'],
  globalSetup: ['test/support/built.ts', 'test/support/evidence/global-setup.ts'],
  // Shrinking would add seconds to every simulated run that fails, and the quiet period to every
  // real one; the tests that need them give their flags.
  env: {
    DSP_TEST_SIZE: process.env['DSP_TEST_SIZE'] ?? '1',
    DSP_SHRINK: 'false',
    // Tests read the table of steps and the whole story. The walkthroughs see the short result.
    DSP_DETAILS: 'true',
    DSP_QUIET_SECONDS: '0.2',
    // A core that is idle for a moment would divide a sweep.
    DSP_JOBS_MAX: '1',
  },
  testTimeout: 240_000,
  hookTimeout: 240_000,
};

/**
 * `unit` stands beside the code. `e2e-parallel` and `e2e` start dsp, real clusters and browsers.
 * Those often wait, so three files run at a time, and afterwards, one by one, those that must run
 * alone.
 */
export default defineConfig({
  test: {
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        test: {
          name: 'unit',
          tags,
          setupFiles: ['test/support/direct-imports.ts', ...setupFiles],
          include: ['{src,nodes,workloads,checkers,nemeses}/**/*.test.ts', 'test/*.test.ts'],
          exclude: ['**/*.slow.test.ts', ...(hasSize ? [] : ['**/*.{medium,long}.test.ts'])],
          testTimeout: 240_000,
          hookTimeout: 240_000,
          // A fresh process for each file would take longer than most files: a test leaves its
          // process as it was.
          isolate: false,
          // Node runs the sources itself, which saves Vite's transform and a getter on each import.
          experimental: { viteModuleRunner: false, nodeLoader: false },
          maxWorkers: '100%',
        },
      },
      {
        test: {
          ...endToEnd,
          name: 'e2e-parallel',
          include: [
            'test/{e2e,fuzz}/**/*.test.ts',
            '{src,nodes,nemeses,checkers}/**/*.slow.test.ts',
          ],
          exclude: alone,
          maxWorkers: 3,
          sequence: { groupOrder: 1 },
        },
      },
      {
        test: {
          ...endToEnd,
          name: 'e2e',
          include: alone,
          fileParallelism: false,
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
