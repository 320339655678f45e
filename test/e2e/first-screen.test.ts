/** The top of the report in a real browser: story, picture, commands, checks, links and logs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readHistory } from '../../src/store/read-history.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import { writeVerdict } from '../../src/store/run-folder.ts';
import { hasBrowser } from '../support/browser.ts';
import { hostileTexts } from '../support/judged-run.ts';
import { eventually, reportInBrowser } from '../support/report-page.ts';

const hostile = '</script><img src=x onerror="document.title=1"><b>';

function addStoryAndLog(folder: string): void {
  const verdict = readVerdict(folder);
  const [first, ...others] = verdict.findings;
  const quiet = { summary: 'nothing', findings: [] };
  writeVerdict(folder, {
    ...verdict,
    findings: [
      {
        ...first!,
        story: [hostile],
        clues: [
          { name: 'any', sentence: hostile, moments: [{ timeNs: 1e9, node: 'n2', text: hostile }] },
        ],
      },
      ...others,
    ],
    checks: [
      { ...quiet, checker: 'content', verdict: { verdict: 'valid' } },
      { ...quiet, checker: 'unused', verdict: { verdict: 'unknown', reason: 'vacuous' } },
      ...verdict.checks,
    ],
  });
  const { header, entries } = readHistory(folder);
  const timeNs = header.originNs + [...entries][first!.entries[0]!]!.timeNs;
  const line = `\u001B[31m${hostile} promoted\n`;
  writeFileSync(join(folder, 'nodes/n2/stderr.log'), line);
  writeFileSync(join(folder, 'nodes/n2/stderr.times'), `${Math.round(timeNs)} ${line.length}\n`);
}

/** A file with another value in one of these fields is refused. */
const closedFields = /^(format|verdict|kind|reason|outcome|process|event)$/;
const keywords = /^(invoke|ok|fail|info|start|stop|not-linearizable)$/;

const poisoned = (json: string): string =>
  JSON.stringify(JSON.parse(json), (field, value: unknown) =>
    typeof value === 'string' && !closedFields.test(field) && !keywords.test(value)
      ? `${value}${hostile}${hostileTexts[value.length % hostileTexts.length]}`
      : value,
  );

function poisonEveryText(folder: string): void {
  addStoryAndLog(folder);
  const rewrite = (file: string, change: (text: string) => string) =>
    writeFileSync(join(folder, file), change(readFileSync(join(folder, file), 'utf8')));
  rewrite('verdict.json', poisoned);
  rewrite('plan.json', (text) =>
    JSON.stringify({
      ...(JSON.parse(text) as object),
      system: hostile,
      workload: hostile,
      nemeses: hostileTexts,
      options: { [hostile]: hostile },
    }),
  );
  for (const file of ['history.jsonl', 'messages.jsonl', 'nodes/n5/trace.jsonl'])
    rewrite(file, (text) => text.replaceAll(/.+/g, poisoned));
}

describe.skipIf(!hasBrowser())('the first screen', () => {
  const { open } = reportInBrowser();
  const invalid = { seed: '2', kind: 'invalid' } as const;

  test('has the story, the picture and the commands; stories and logs stay text', async () => {
    const page = await open(invalid, 'dark', addStoryAndLog);
    expect(await page.locator('.banner .story').innerText()).toBe(hostile);
    expect(await page.locator('.banner .scene-wrong').innerText()).toContain('read');
    expect(await page.locator('.banner .scene-clue').innerText()).toContain(hostile);
    expect(await page.locator('.banner .aside').innerText()).toContain(`${hostile} promoted`);
    expect(await page.locator('.commands').innerText()).toContain('dsp shrink ');
    expect(await page.locator('.logs pre').innerText()).toContain(`n2  ${hostile}`);
    expect(await page.locator('img, b').count()).toBe(0);
    await page.setViewportSize({ width: 390, height: 800 });
    await eventually(() => page.evaluate<number>('document.documentElement.scrollWidth')).toBe(390);
  });

  test('has the events, the rare log lines and the scenario within 800 pixels', async () => {
    const page = await open(invalid, 'light', addStoryAndLog);
    const brief = page.locator('.banner .brief');
    expect(await brief.innerText()).toMatch(/What happened[^]*promoted[^]*not yet seen to fail/);
    const { y, height } = (await brief.boundingBox())!;
    expect(y + height).toBeLessThan(800);
    expect(await page.locator('.commands').innerText()).not.toContain('Repeat');
  });

  test('hostile text in every field, in a log and in the address stays text', async () => {
    const page = await open({ ...invalid, messages: true }, 'light', poisonEveryText);
    expect(await page.locator('.banner .scene-wrong').innerText()).toContain('</script>');
    for (const address of ['finding-2', hostile, 'finding-1"],img[x="', '%E0%A4%A', 'finding-1']) {
      await page.evaluate(`location.hash = ${JSON.stringify(address)}`);
      await page.reload();
      expect(await page.locator('img, [onerror], a[href*=":"]').count()).toBe(0);
      expect(await page.locator('main').textContent()).not.toContain('\u001B');
      expect(await page.locator('main').textContent()).not.toContain('\u202E');
    }
  });

  test('of a valid run has no picture and nothing to shrink', async () => {
    const page = await open({ seed: '2', kind: 'valid' });
    expect(await page.locator('.scene, .tally').count()).toBe(0);
    expect(await page.locator('.commands').innerText()).not.toContain('shrink');
  });

  test('lists the failed check first, and the keyboard unfolds the others', async () => {
    const page = await open(invalid, 'light', addStoryAndLog);
    expect(await page.locator('.check').first().innerText()).toContain('invalid');
    expect(await page.locator('.folded.idle').textContent()).toContain('unused');
    const passed = page.locator('.passed .check').first();
    expect(await passed.isVisible()).toBe(false);
    await page.locator('.passed > summary').press('Enter');
    await passed.waitFor();
  });

  test('a link opens its finding, and a link to none opens the first', async () => {
    const page = await open(invalid);
    await page.evaluate(`location.hash = 'finding-2'`);
    await page.locator('[data-finding="1"][aria-pressed=true]:focus').waitFor();
    await page.reload();
    await page.getByRole('link', { name: '#finding-2' }).waitFor();
    await page.evaluate(`location.hash = 'finding-99'`);
    await page.reload();
    await page.getByRole('link', { name: '#finding-1' }).waitFor();
  });
});
