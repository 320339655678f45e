/** The same probes of Node's modules run on Node.js and in the simulator, and must agree. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { runProgram } from './simulated-program.fixture.ts';

const folder = resolve('test/fixtures/probes');
const files = readdirSync(folder).filter((name) => name !== 'probe.mjs');

/** The probes that differ on purpose, each with its words in docs/guides/simulator.md. */
const intended: Readonly<Record<string, string>> = {
  'the class of a timer': 'classes of their own',
  'an indirect eval': 'indirect `eval`',
  'a File is dated when it is created': '`File.lastModified`',
  'computing takes time': 'Computing takes no time',
  'the clock of SQLite': "SQLite's `now`",
};

const resultsIn = (lines: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    lines
      .flatMap((line) => /^(?:n1: )?probe (.*)/.exec(line)?.[1] ?? [])
      .map((json) => JSON.parse(json) as [string, string]),
  );

async function onNode(file: string): Promise<Record<string, string>> {
  const scratch = mkdtempSync(join(tmpdir(), 'dsp-probes-'));
  try {
    const options = { env: { FOLDER: scratch }, stdin: 'ignore', lines: true } as const;
    return resultsIn((await execa(process.execPath, [file], options)).stdout);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

test.each(files)('the probes of %s agree, also with split reads', async (name) => {
  const real = await onNode(join(folder, name));
  expect(Object.entries(real).filter(([, value]) => /^(threw|never ended)/.test(value))).toEqual(
    [],
  );
  for (const [seed, splitShare] of [
    [1, 0],
    [2, 0.3],
  ] as const) {
    const { log, ends, refused } = await runProgram(join(folder, name), {
      seed,
      splitShare,
      forMs: 600_000,
    });
    const simulated = resultsIn(log);
    const surprises = Object.keys(real)
      .filter((probe) => (simulated[probe] === real[probe]) === probe in intended)
      .map((probe) => `${probe}: ${real[probe]} on Node.js, ${simulated[probe]} simulated`);
    expect({ refused, surprises }, log.at(-1)).toEqual({ refused: [], surprises: [] });
    expect(ends).toEqual(['n1: exit code 0']);
  }
});

test('there are at least 200 probes, and the manual has each intended difference', () => {
  const source = files.map((name) => readFileSync(join(folder, name), 'utf8')).join('');
  expect(source.match(/^ {2}'.*?': /gm)!.length).toBeGreaterThanOrEqual(200);
  const manual = readFileSync('docs/guides/simulator.md', 'utf8').replaceAll(/\s+/g, ' ');
  expect(Object.values(intended).filter((words) => !manual.includes(words))).toEqual([]);
});
