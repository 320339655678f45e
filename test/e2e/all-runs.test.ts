/** The page of all runs, in a real browser. */
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createCampaignFolder } from '../../src/campaign/campaign-folder.ts';
import { writeIndex } from '../../src/campaign/overview/index-file.ts';
import { createRunFolder, writeVerdict } from '../../src/store/run-folder.ts';
import { hasBrowser, launchBrowser } from '../support/browser.ts';
import { campaignOf } from '../support/campaign.ts';
import { freshFolder } from '../support/dsp.ts';
import { invalidRun, judgedRun } from '../support/judged-run.ts';

const markup = `</script><img src=x onerror=alert(1)>$&${'W'.repeat(60)}`;
const oddFolder = 'javascript:alert(1)#?%"<img src=x>';

describe.skipIf(!hasBrowser())('index.html', () => {
  let out: string;
  let browser: Browser;
  beforeAll(async () => {
    out = freshFolder();
    const { plan, verdict } = judgedRun();
    for (let at = 0; at < 59; at++) writeVerdict(createRunFolder(out, plan, new Date(at)), verdict);
    const odd = { ...plan, system: '<img src=x>', seed: markup, options: { [markup]: markup } };
    const folder = createRunFolder(out, odd, new Date(100));
    writeVerdict(folder, invalidRun(markup).verdict);
    renameSync(join(folder, '..'), join(out, oddFolder));
    createCampaignFolder(out, campaignOf({ seeds: 2, first: markup }), new Date(0));
    writeIndex(out);
    browser = await launchBrowser();
  });
  afterAll(async () => {
    await browser.close();
    rmSync(out, { recursive: true });
  });

  async function opened(query = ''): Promise<Page> {
    const page = await browser.newPage({ viewport: { width: 390, height: 800 } });
    await page.goto(pathToFileURL(join(out, 'index.html')).href + query);
    return page;
  }

  test('values stay text, links stay in the folder, and all fits a phone', async () => {
    const page = await opened(`?seed=${encodeURIComponent(markup)}`);
    expect(await page.locator('#runs').innerText()).toContain(markup);
    expect(await page.locator('#groups').innerText()).toContain('not-linearizable');
    expect(await page.locator('#campaigns').innerText()).toContain('2 not made');
    expect(await page.locator('img').count()).toBe(0);
    const href = await page.locator('#runs a').getAttribute('href');
    expect(fileURLToPath(new URL(href!, page.url()))).toContain(join(out, oddFolder));
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  });

  test('filters combine, and survive a reload', async () => {
    const page = await opened();
    await page.locator('#verdict').selectOption('valid');
    await page.reload();
    expect(await page.locator('#count').innerText()).toMatch(/^59 of 60 runs/);
    await page.locator('#seed').fill(markup);
    expect(await page.locator('#count').innerText()).toMatch(/^0 of 60 runs/);
  });

  test('keys show more runs and compare two, without losing their place', async () => {
    const page = await opened();
    await page.getByRole('checkbox').first().press('Space');
    await page.getByRole('button', { name: 'Show more' }).press('Enter');
    await page.keyboard.press('Space');
    expect(await page.locator('#comparison[open] mark').allTextContents()).toContain(markup);
    expect(await page.locator('img').count()).toBe(0);
    await page.keyboard.press('Escape');
    await page.locator('#runs tr:nth-child(51) input:focus:not(:checked)').waitFor();
  });
});
