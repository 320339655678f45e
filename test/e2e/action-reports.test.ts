/** The story and the picture of a finding about actions, in simulated runs with fixed seeds. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import { writeVerdict } from '../../src/store/run-folder.ts';
import { readSimulatedRecord } from '../../src/store/simulated-record.ts';
import { hasBrowser, launchBrowser } from '../support/browser.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';
import { installShop, shopFolder } from '../support/shop.ts';

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject(['express']);
  installShop(project.folder);
});
afterAll(() => project[Symbol.dispose]());

const usual = 'test --runtime sim --seed 1 --time-limit 3 --quiet --no-shrink';
const calm = '--option sim.conditions=calm';

async function run(name: string, flags: string) {
  const { stdout } = await project.dsp(...`${usual} ${flags} --out ${name}`.split(' '));
  const folder = join(project.folder, name, 'latest');
  return { stdout, folder, finding: readVerdict(folder).findings[0]! };
}

/** The place of the first line of the service with these words. */
function placeOf(words: string): string {
  const lines = readFileSync(join(shopFolder, 'server.mjs'), 'utf8').split('\n');
  return `server.mjs:${lines.findIndex((line) => line.includes(words)) + 1}`;
}

describe('a transaction that is run again after a lost reply', () => {
  let twice: Awaited<ReturnType<typeof run>>;
  beforeAll(async () => {
    twice = await run('twice', `--nemesis lost-reply ${calm}`);
  });

  test('is told on the terminal, with the line that ran it again', () => {
    const [headline, lost, again, request] = twice.stdout.split('\n');
    expect(headline).toMatch(/^invalid \(safety\): deposit \d+ took effect twice/);
    expect(lost).toMatch(
      /^ {2}(api-\d) sent COMMIT to db, and the reply was lost \(lost-reply \1 → db\)\.$/,
    );
    expect(again).toContain(`ran the transaction again (${placeOf('BEGIN')}).`);
    expect(request).toMatch(/^ {2}Client \d+ at api-\d: POST \/wallets\/\d\/deposits → /);
  });

  test('is told alike when the folder is checked again', async () => {
    const { stdout } = await project.dsp('check', twice.folder, '--json');
    expect(stdout).toContain(JSON.stringify(twice.finding.story![1]));
  });

  test.skipIf(!hasBrowser)('is drawn on the first screen, and its texts stay texts', async () => {
    const hostile = '</script><img src=x onerror="document.title=1">';
    const verdict = readVerdict(twice.folder);
    const step = { from: hostile, to: 'db', text: hostile, place: hostile, action: hostile };
    const sequence = [...twice.finding.sequence!, { ...step, timeNs: 0, kind: 'request' as const }];
    writeVerdict(twice.folder, { ...verdict, findings: [{ ...twice.finding, sequence }] });
    await project.dsp('report', twice.folder);
    const browser = await launchBrowser();
    try {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
      await page.goto(pathToFileURL(join(twice.folder, 'report.html')).href);
      const figure = page.locator('.banner .sequence');
      const text = await figure.innerText();
      for (const words of [hostile, placeOf("query('COMMIT')"), 'the reply was lost', 'retrying'])
        expect(text).toContain(words);
      expect(await figure.locator('img').count()).toBe(0);
      const { y, height } = (await figure.boundingBox())!;
      expect(y + height).toBeLessThan(800);
    } finally {
      await browser.close();
    }
  });
});

test('a reset by the simulator itself is the fault of the story', async () => {
  const { finding } = await run(
    'reset',
    `--nemesis none ${calm} --option sim.losses-per-hour=40000 --option sim.latency-ms=2`,
  );
  expect(finding.story![0]).toMatch(
    /the reply was lost \(the simulator reset the connection api-\d → db\)/,
  );
});

const callsOf = ({ sequence }: Finding, action: string): string[] =>
  sequence!
    .filter((step) => step.action === action && step.to === 'db')
    .map(({ text, place }) => `${text.split(' ')[0]} ${place}`);

test('queries that wait in a pool are drawn for their own actions, with their own lines', async () => {
  const { finding } = await run(
    'race',
    `--workload points --nemesis none ${calm} --option pool=1 --nodes 1`,
  );
  expect(finding.story).toEqual([
    expect.stringMatching(/^award \d+ at api-1 .* and award \d+ at api-1 .* ran at the same time/),
    'No fault hit their path while they ran.',
  ]);
  for (const action of finding.story![0]!.match(/award \d+/g)!)
    expect(callsOf(finding, action)).toEqual([
      `SELECT ${placeOf('SELECT')}`,
      `UPDATE ${placeOf('UPDATE')}`,
    ]);
});

test('a lost action names the kill of its node', async () => {
  const { finding } = await run(
    'lost',
    `--workload orders --nemesis kill --option kill.target=api ${calm}`,
  );
  const [, node] = /at (api-\d): POST \/orders → 202/.exec(finding.story![0]!)!;
  expect(finding.story!.at(-1)).toMatch(new RegExp(`later: kill of .*${node}`));
});

test('a run that passes is not repeated for its calls', async () => {
  const { stdout, folder } = await run('valid', `--nemesis none ${calm}`);
  expect(stdout).toMatch(/^valid/);
  expect(existsSync(join(folder, 'wire.jsonl'))).toBe(false);
  expect(readSimulatedRecord(folder).injected).toBeUndefined();
});
