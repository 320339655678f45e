/** The statements of a finding, in a real browser. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Interleaving } from '../../src/core/findings/statements.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasBrowser } from '../support/browser.ts';
import { buriedRace } from '../support/interleaving.ts';
import { reportInBrowser } from '../support/report-page.ts';

describe.skipIf(!hasBrowser())('the table of statements', () => {
  const { open } = reportInBrowser();
  const note = { kind: 'note', type: 'wire-log-full', summary: 'the log was full', entries: [] };
  const openWith = (seed: string, interleaving: Interleaving) =>
    open({ seed, kind: 'invalid' }, 'light', (folder) => {
      const path = join(folder, 'verdict.json');
      const verdict = JSON.parse(readFileSync(path, 'utf8')) as VerdictFile;
      const findings = [{ ...verdict.findings[0], interleaving }, note];
      writeFileSync(path, JSON.stringify({ ...verdict, findings }));
    });

  test('has the conflict on the first screen, and unfolds by mouse and keyboard', async () => {
    const page = await openWith('1', buriedRace({ result: 'n=1, '.repeat(60) }));
    const { y, height } = (await page.getByText('reply lost').boundingBox())!;
    expect(y + height).toBeLessThanOrEqual(900);
    expect(await page.locator('.banner').innerText()).toMatch(
      /log was full[^]*reference\/wire\.md/,
    );
    const rows = page.locator('.interleaving-statement:visible');
    const folded = await rows.count();
    await page.getByRole('button', { name: '40 more' }).first().click();
    expect(await rows.count()).toBe(folded + 40);
    await page.keyboard.press('Enter');
    expect(await rows.count()).toBe(folded);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Space');
    expect(await rows.first().innerText()).toContain('SELECT id, n, changed FROM');
  });

  test('keeps a long WHERE, markup as text and three frames, also in a narrow window', async () => {
    const text = `SELECT '<img src=x>' WHERE ${'a = 1 AND '.repeat(200)}z = 2`;
    const callers = ['<b>.js:2', 'c.js:3', 'd.js:4'];
    const page = await openWith('2', buriedRace({ text, place: 'a.js:1', callers }));
    await page.setViewportSize({ width: 400, height: 800 });
    const shown = await page.locator('.interleaving').innerText();
    expect(shown).toContain(text);
    expect(shown).toContain('a.js:1 ← <b>.js:2 ← c.js:3');
    expect(shown).not.toMatch(/d\.js|sql-comments/);
    expect((await page.locator('.interleaving').boundingBox())!.width).toBeLessThan(400);
  });

  test('folds nothing of an older run, whose rows are not ranked', async () => {
    const rows = Array.from({ length: 40 }, (_, timeNs) => ({ timeNs, column: 0, text: 'BEGIN' }));
    const page = await openWith('3', { columns: ['buy 1'], rows });
    expect(await page.locator('.interleaving-statement:visible').count()).toBe(40);
  });
});
