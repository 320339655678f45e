/** Workloads of actions on a small service with one bug at a time, in every runtime. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { publicImages } from '../../src/runtimes/docker/images.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { untilViolation } from '../support/find-bug.ts';

const docker = await dockerForTests();
let out: string;
beforeAll(() => void (out = freshFolder()));
afterAll(() => rmSync(out, { recursive: true, force: true }));

const config = '--config test/fixtures/actions/dsp.config.ts';
const timing = '--time-limit 3 --rate 40 --fault-seconds 0.5-1 --calm-seconds 0.2-0.5';

async function run(flags: string): Promise<VerdictFile & { readonly folder: string }> {
  const { stdout, stderr } = await dsp(`test ${config} --seed 1 ${flags} --out ${out} --json`);
  expect(stdout, stderr).toMatch(/"verdict"/);
  const verdict = JSON.parse(stdout) as VerdictFile;
  return { ...verdict, folder: verdict.recheck.split(' ').at(-1)! };
}

const simulated = (flags: string) => run(`--runtime sim --no-shrink ${timing} ${flags}`);

describe('in the simulator', () => {
  test.each([
    '--nemesis lost-reply,duplicate-request,pause,partition',
    '--option mode=late',
    '--option mode=crashes',
    '--option mode=locked --workload with-token',
    '--workload two-steps',
    '--workload read-back',
    '--workload as-a-set',
  ])('a correct service is valid: %s', async (flags) => {
    const { verdict, summary } = await simulated(flags);
    expect(verdict, summary).toBe('valid');
  });

  test.each([
    ['--option mode=twice', /^deposit \d*7 took effect twice/],
    ['--option mode=drops', /^deposit \d*7 was acknowledged and is lost/],
    ['--option mode=refuses', /^deposit \d*7 failed \(HTTP 409\) and yet took effect/],
    ['--option mode=local-keys --nemesis duplicate-request', /^deposit \d+ took effect twice/],
    ['--option mode=drops --workload read-back', /failed an assertion: .* is not in its wallet/],
    ['--option mode=drops --workload as-a-set', /known to be in the set are lost/],
    ['--workload seats', /^the invariant "noDoubleBooking" is broken: found /],
    ['--workload seats-during', /^the invariant "noDoubleBooking" is broken under load/],
  ])('a bug is found: %s', async (flags, words) => {
    const summary = expect.stringMatching(words) as string;
    expect(await simulated(flags)).toMatchObject({ verdict: 'invalid', kind: 'safety', summary });
  });

  test.each([
    ['twice-and-late', ['took-effect-twice']],
    ['twice-and-drops', ['took-effect-twice', 'acknowledged-but-lost']],
  ])(
    'beside a duplicate, a backlog is not lost, and a loss is: %s',
    { tags: 'full' },
    async (mode, types) => {
      const { findings } = await simulated(`--option mode=${mode}`);
      expect([...new Set(findings.map(({ type }) => type))]).toEqual(types);
    },
  );

  test.each([
    ['checks-nothing', 'the workload checks nothing'],
    ['type-error', 'the action other threw TypeError: Cannot read properties of undefined'],
    ['late-type-error', 'the action other threw TypeError: Cannot read properties of null'],
    ['wrong-path', 'the action other never succeeded'],
    ['wrong-assertion', 'an assertion in the action other fails before any load'],
    ['once-strings', 'once.deposit must return numbers, and returned the string "10"'],
    ['once-empty', 'once.deposit does not return 10, which succeeded'],
    ['once-positions', 'once.deposit returns 2, and no action had such an id'],
    ['once-hangs', 'once.deposit did not end within 10 s'],
    ['invariant-false', 'before any load or fault, the invariant "mine" fails'],
    ['invariant-boolean', 'returned a boolean; it must use assert'],
    ['invariant-throws-late', 'relation "walets" does not exist (test/fixtures/actions/dsp.con'],
    ['deposits --option mode=locked', 'no action succeeds: GET /wallets/3 → 401 {"error":"no'],
  ])(
    'an error in the workload is named, and is no verdict: %s',
    { tags: 'full' },
    async (workload, words) => {
      const { verdict, summary, findings } = await simulated(`--workload ${workload}`);
      expect(summary).toContain(words);
      expect(verdict).toBe('unknown');
      expect(findings.filter(({ kind }) => kind !== 'note')).toEqual([]);
    },
  );

  test(
    'a failure is judged again without the configuration, and shrinks to one action',
    { tags: 'full' },
    async () => {
      const { folder, summary } = await simulated('--option mode=twice');
      const checked = await dsp(`check ${folder} --json`);
      expect(JSON.parse(checked.stdout)).toMatchObject([{ verdict: 'invalid', summary }]);
      expect(readFileSync(join(folder, 'history.jsonl'), 'utf8')).toContain('["POST /wallets/');
      const shrunk = await dsp(`shrink ${folder} ${config}`);
      expect(shrunk.stdout + shrunk.stderr).toMatch(/\b1 operation\b/);
    },
  );

  test('duplicate-request is refused for a workload without idempotent actions', async () => {
    const flags = '--runtime sim --workload seats --nemesis duplicate-request';
    const { exitCode, stderr } = await dsp(`test ${config} ${flags} --out ${out}`);
    expect(stderr).toContain('repeats only idempotent actions, and seats has none');
    expect(exitCode).toBe(64);
  });
});

test('as processes, a broken invariant ends the load if that is asked for', async () => {
  const flags = `--workload seats-during ${untilViolation}`;
  const { verdict, findings, folder } = await run(flags);
  expect([verdict, findings[0]?.type]).toEqual(['invalid', 'invariant-broken']);
  expect(readFileSync(join(folder, 'history.jsonl'), 'utf8')).toContain('"violation-seen"');
});

test.runIf(docker !== undefined)(
  'in containers, a duplicate is found',
  { tags: 'full' },
  async () => {
    const base = imagesForTests['base'] ?? publicImages.base;
    const images = Object.entries({ ...imagesForTests, api: base, ledger: base })
      .map(([name, image]) => `--image ${name}=${image}`)
      .join(' ');
    const { summary } = await run(`--runtime docker ${images} --time-limit 4 --option mode=twice`);
    expect(summary).toMatch(/^deposit \d+ took effect twice/);
  },
);
