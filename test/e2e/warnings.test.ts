/** A warning appears in every output, and fails a command only on request. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dsp, freshFolder } from '../support/dsp.ts';

const full = { tags: 'full' };

const fingerprint = 'warning actions server-error save 500';
const strict = '--fail-on invalid,unknown,warning';

function folder(): string {
  const path = freshFolder();
  onTestFinished(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

async function run(command: string) {
  const out = folder();
  const { exitCode, stdout } = await dsp(
    `${command} --config test/fixtures/warnings/dsp.config.ts --seed 1 --out ${out}`,
  );
  const paths = readdirSync(out, { recursive: true, encoding: 'utf8' });
  const file = (name: string): string =>
    readFileSync(
      join(
        out,
        paths.find((path) => path.endsWith(name))!,
      ),
      'utf8',
    );
  return { exitCode, stdout, file };
}

test('a run with some 500s passes, and shows them with the logged error', async () => {
  const { exitCode, stdout, file } = await run('test');
  expect(stdout).toMatch(
    /warning +save got 500 in .* cannot save; api logged "RangeError: the page is full"/,
  );
  expect(exitCode).toBe(0);
  expect(file('summary.md')).toContain('(warning): save got 500');
  expect(file('junit.xml')).not.toContain('<failure');
  expect(JSON.parse(file('verdict.json'))).toMatchObject({
    verdict: 'valid',
    findings: [{ kind: 'note', warning: true }],
  });
});

test('a run without them passes the strict gate', async () => {
  expect((await run(`test ${strict} --option failed=0`)).exitCode).toBe(0);
});

test('a run in which most requests fail is unknown', async () => {
  const { exitCode, stdout } = await run('test --option failed=7');
  expect(stdout).toContain('unknown (vacuous): most actions fail without a fault');
  expect(exitCode).toBe(2);
});

test.each(['test', 'campaign --seeds 2'])(
  '%s fails on a new warning on request',
  full,
  async (command) => {
    const failed = await run(`${command} ${strict}`);
    expect(failed.stdout).toContain(`gate failed\n  new:\n    ${fingerprint}`);
    expect(failed.exitCode).toBe(2);
    expect(failed.file('junit.xml')).toMatch(/<failure [^>]*type="warning"/);

    const known = join(folder(), 'known.txt');
    writeFileSync(known, `${fingerprint}\n`);
    const excused = await run(`${command} ${strict} --known ${known}`);
    expect(excused.exitCode).toBe(0);
    expect(excused.file('junit.xml')).not.toContain('<failure');
  },
);

test(
  'a campaign lists warnings apart from failures, and does not stop for one',
  { tags: 'full' },
  async () => {
    const { exitCode, stdout, file } = await run('campaign --seeds 2 --stop-at-first');
    expect(stdout).toContain(`2 × ${fingerprint}`);
    expect(exitCode).toBe(0);
    expect(JSON.parse(file('summary.json'))).toMatchObject({
      valid: 2,
      groups: [],
      warnings: [{ fingerprint, runs: 2 }],
    });
  },
);
