/**
 * Anomalies of isolation in the report of a history file, in a real browser: drawn as a graph that
 * leads to the operations.
 */
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { judged } from '../../checkers/isolation/check.fixture.ts';
import { checkHistory } from '../../checkers/check-history.ts';
import { historyOf } from '../../checkers/linearizability/histories.fixture.ts';
import { makeChecker } from '../../checkers/registry.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { readHistoryFile } from '../../src/store/formats/read-history.ts';
import type { JudgedFile } from '../../src/report/file-report.ts';
import { hasBrowser } from '../support/browser.ts';
import { eventually, reportInBrowser } from '../support/report-page.ts';

const path = fileURLToPath(new URL('../fixtures/histories/read-skew.jsonl', import.meta.url));

/** Three transactions in a cycle. */
async function readSkew(): Promise<JudgedFile> {
  const history = readHistoryFile(path);
  return {
    path,
    history,
    check: await judged('list-append', history),
    notes: [],
    options: { checker: 'list-append' },
    recheck: 'npx dsp check read-skew.jsonl --checker list-append',
    versions: { dsp: '0.1.0' },
  };
}

/** Client 1 has the lock from second 1 to 5, client 2 from second 3 on. */
async function heldByTwo(): Promise<JudgedFile> {
  const steps = [
    [1, 'invoke', 'acquire', null],
    [1, 'ok', 'acquire', true],
    [2, 'invoke', 'acquire', null],
    [2, 'ok', 'acquire', true],
    [3, 'invoke', 'acquire', null],
    [1, 'invoke', 'release', null],
    [1, 'ok', 'release', true],
  ] as const;
  const entries = steps.map(([process, type, f, value], index) => {
    const timeNs = index * nsPerSecond;
    return { index, timeNs, process, type, f, key: 'a', value };
  });
  const history = historyOf(entries);
  const options = { endsWith: 'release' };
  return {
    ...(await readSkew()),
    history,
    check: await checkHistory(makeChecker({ checker: 'lock', options }), history),
    options: { checker: 'lock' },
  };
}

const litOf = (page: Page, what: string) => page.locator(`${what}.lit`);

describe.skipIf(!hasBrowser())('the report of a history file', () => {
  const { openFile } = reportInBrowser();

  test('says what was judged and what was found, without what a file does not know', async () => {
    for (const scheme of ['light', 'dark'] as const) {
      const page = await openFile(await readSkew(), scheme);
      expect(await page.locator('h1').innerText()).toContain('Invalid');
      expect(await page.locator('.run').innerText()).toBe('read-skew.jsonl · list-append');
      await page.getByText('does not keep consistent-view, repeatable-read').waitFor();
      await page.getByText('The file has no times').waitFor();
      for (const absent of ['Repeat', 'Latency of ok operations', 'Files of this run'])
        expect(await page.getByText(absent, { exact: true }).count()).toBe(0);
      if (scheme === 'light') await page.close();
    }
  });

  test('draws who held a lock when, and the time that both held it', async () => {
    const page = await openFile(await heldByTwo());
    await page.getByText('Overlap, in red: from 3.000 s to 5.000 s, 2 s').waitFor();
    expect(await page.locator('.periods button').allInnerTexts()).toEqual([
      'client 1 held the lock, from 1.000 s to 5.000 s',
      'client 2 held the lock, from 3.000 s on',
    ]);
    expect(await page.locator('.periods .common').count()).toBe(2);
  });

  test('draws the cycle: transactions with their micro-operations, arrows with kind and key, reasons', async () => {
    const page = await openFile(await readSkew());
    await page.locator('.transaction').first().waitFor();
    expect(await page.locator('.transaction .head').allTextContents()).toEqual([
      'T6 ● client 0',
      'T2 ● client 0',
      'T4 ● client 0',
    ]);
    expect(await page.locator('.transaction').first().locator('.micro').allTextContents()).toEqual([
      'append 4 1',
      'read 1 → [1, 2, 3]',
      'read 2 → [1, 2]',
      'append 3 4',
    ]);
    expect(await page.locator('.dependency text').allTextContents()).toEqual([
      'rw key 2: [1, 2] → 3',
      'wr key 2: 3',
      'ww key 3: 3 → 4',
    ]);
    expect(await page.locator('.reasons li').allInnerTexts()).toEqual([
      expect.stringContaining('T6 read [1, 2] of key 2, without 3, which T2 appended'),
      expect.stringContaining('T4 read 3 of key 2, which T2 appended'),
      expect.stringContaining('T6 appended 4 to key 3 after T4 had appended 3'),
    ]);
  });

  test('a reason that is pointed at lights its arrow, its transactions and their operations', async () => {
    const page = await openFile(await readSkew());
    await page.locator('.reasons button').nth(1).hover();
    await eventually(() => litOf(page, '.dependency').allTextContents()).toEqual(['wr key 2: 3']);
    expect(await litOf(page, '.transaction').locator('.head').allTextContents()).toEqual([
      'T2 ● client 0',
      'T4 ● client 0',
    ]);
    expect(await litOf(page, '.micro').allTextContents()).toEqual([
      'append 2 3',
      'read 2 → [1, 2, 3]',
    ]);
    await eventually(() => page.locator('.rows .tr.pointed').count()).toBe(2);
    await page.locator('h1').hover();
    await eventually(() => page.locator('.rows .tr.pointed').count()).toBe(0);
    expect(await litOf(page, '.transaction').count()).toBe(0);
  });

  test('an arrow that is pointed at lights its reason, a transaction both of its own', async () => {
    const page = await openFile(await readSkew());
    await page.locator('.dependency text').nth(2).hover();
    await eventually(() => litOf(page, '.reasons li').allInnerTexts()).toEqual([
      expect.stringContaining('T6 appended 4'),
    ]);
    await page.locator('.transaction').nth(1).hover();
    await eventually(() => litOf(page, '.dependency').allTextContents()).toEqual([
      'rw key 2: [1, 2] → 3',
      'wr key 2: 3',
    ]);
  });

  test('a transaction that is chosen, by a click or by keys, is chosen in the table', async () => {
    const page = await openFile(await readSkew());
    await page.locator('.transaction').nth(1).click();
    await page.locator('.rows .tr.selected').getByText('"append",2,3').first().waitFor();
    await page.locator('.transaction.selected').getByText('T2').waitFor();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    await page.locator('.transaction.selected').getByText('T4').waitFor();
    await page.locator('.rows .tr.selected').getByText('"append",3,3').first().waitFor();
  });

  test('in a narrow window it is one below the other, and nothing is wider than the window', async () => {
    const page = await openFile(await readSkew());
    const tops = async () => {
      const boxes = await page.locator('.transaction .box').all();
      return new Set(await Promise.all(boxes.map((box) => box.getAttribute('y')))).size;
    };
    await page.setViewportSize({ width: 400, height: 800 });
    await eventually(tops).toBe(3);
    const over = await page.evaluate<number>(
      'document.documentElement.scrollWidth - document.documentElement.clientWidth',
    );
    expect(over).toBe(0);
  });
});
