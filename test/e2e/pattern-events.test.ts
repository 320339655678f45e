/** From a line of a user's server to a verdict, in every runtime. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

const docker = await dockerForTests();
let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

async function run(flags: string, exitCode: number): Promise<VerdictFile> {
  const config = 'test/fixtures/pattern-events/dsp.config.ts';
  const words = `test --config ${config} --seed 1 --json ${flags}`.split(' ');
  const result = await dsp([...words, '--out', out]);
  expect(result.exitCode, result.stderr).toBe(exitCode);
  return JSON.parse(result.stdout) as VerdictFile;
}

const kills =
  '--nemesis kill --option kill.target=all --time-limit 4 --calm-seconds 1-1 --fault-seconds 0.2-0.3';
const violationsIn = ({ findings }: VerdictFile) =>
  findings.filter(({ kind }) => kind === 'safety');
const twoLeaders = { type: 'one-leader-per-generation' };
const traceOf = (node: string): string =>
  readFileSync(join(out, 'latest/nodes', node, 'trace.jsonl'), 'utf8');

describe.each(['process', 'sim --check-determinism'])('--runtime %s', (runtime) => {
  test('lines that kills cut off accuse no node, and secrets stay out of the trace', async () => {
    await run(`--system plain --runtime ${runtime} ${kills}`, 0);
    expect(traceOf('n1')).toContain('INFO leads term 21 with [secret-');
    expect(traceOf('n1')).not.toContain('"generation":9');
  });

  test('--pattern judges JSON lines, and dsp check agrees without the configuration', async () => {
    const options = '--option format=json --option bug=two-leaders';
    const verdict = await run(
      `--pattern leader-and-followers --runtime ${runtime} ${kills} ${options}`,
      1,
    );
    expect(violationsIn(verdict)).toMatchObject([twoLeaders]);
    expect(verdict.replay).toContain('--pattern leader-and-followers');
    const checked = await dsp(['check', join(out, 'latest')]);
    expect(checked.exitCode, checked.stderr).toBe(1);
  });
});

test('a malformed event makes the run unknown, and is quoted', async () => {
  const { summary } = await run('--system plain --runtime sim --time-limit 2 --option bug=typo', 2);
  expect(summary).toMatch(/stderr.log:2 and 2 more: leader-elected lacks the field generation/);
});

test('a sweep blames the step of the violation, and stops', async () => {
  const steps =
    '--nemesis sweep --option sweep.only=kill:all,pause:follower,pause:majority,pause:all';
  const verdict = await run(`--system plain ${steps} --option bug=two-leaders`, 1);
  const firstKill = verdict.sweep!.find(({ id }) => id.startsWith('kill'))!;
  expect(violationsIn(verdict)).toMatchObject([{ ...twoLeaders, step: firstKill.id }]);
  expect(verdict.sweep!.map(({ outcome }) => outcome)).toContain('not-run');
});

describe.skipIf(docker === undefined)('in containers', () => {
  const image = imagesForTests['base'] ?? 'node:26';
  const flags = `--system sharded --runtime docker --image east=${image} --image west=${image} ${kills}`;

  test('two roles may have leaders of the same term', async () => {
    await run(flags, 0);
    for (const node of ['east-1', 'west']) expect(traceOf(node)).toContain('"generation":11');
  });

  test('two nodes of one role may not', async () => {
    const verdict = await run(`${flags} --option bug=two-leaders`, 1);
    expect(violationsIn(verdict)).toMatchObject([twoLeaders]);
  });
});
