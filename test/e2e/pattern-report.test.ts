/** The report of a server with declared patterns and hundreds of generations, in a browser. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Traced } from '../../src/core/model/trace.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasBrowser } from '../support/browser.ts';
import { eventually, reportInBrowser } from '../support/report-page.ts';
import {
  generationChecks,
  inStatus,
  seenAt,
  startedAt,
  twoLeaders,
} from '../support/seen-events.ts';
import { originNs } from '../support/synthetic-history.ts';

const line = 'became leader </script><img src=x onerror=alert(1)>';
const originSeconds = originNs / 1e9;
const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** The log and the status both report each election. */
function termOf(generation: number): Traced[] {
  const node = nodes[generation % nodes.length]!;
  const seconds = originSeconds + 2 + generation * 0.15;
  return [
    seenAt(seconds, node, 'leader-elected', { generation }, { line: generation + 1, text: line }),
    seenAt(seconds + 0.05, node, 'leader-elected', { generation }, inStatus),
    seenAt(seconds + 0.13, node, 'leader-stepped-down', { generation, reason: 'status' }, inStatus),
  ];
}

function addPatterns(folder: string): void {
  const terms = Array.from({ length: 400 }, (_, generation) => termOf(generation));
  for (const node of nodes) {
    const events = [
      startedAt(originSeconds, node, 1),
      ...terms.flat().filter((each) => each.node === node),
    ];
    const lines = events.map((event, number) => `${JSON.stringify({ ...event, number })}\n`);
    writeFileSync(join(folder, 'nodes', node, 'trace.jsonl'), lines.join(''));
  }
  const path = join(folder, 'verdict.json');
  const verdict = JSON.parse(readFileSync(path, 'utf8')) as VerdictFile;
  const rival = seenAt(originSeconds + 17.1, 'n2', 'leader-elected', { generation: 100 }, inStatus);
  const check = twoLeaders([terms[100]![0]!, rival]);
  const { summary, findings } = check;
  writeFileSync(
    path,
    JSON.stringify({ ...verdict, summary, findings, checks: [check, ...generationChecks] }),
  );
}

describe.skipIf(!hasBrowser())('the report of a server with patterns', () => {
  const { open } = reportInBrowser();
  const openReport = () => open({ seed: '1', kind: 'invalid' }, 'light', addPatterns);

  test('shows the events of a violation with their sources, and the log line as text', async () => {
    const page = await openReport();
    expect(await page.locator('.events').innerText()).toMatch(
      /by 17\.00 s.*stderr line 101.*by 17\.10 s.*status/s,
    );
    expect(await page.locator('.event-line pre').innerText()).toBe(line);
    expect(
      await page.locator('.scene').getByText('seen as the leader, generation 100').count(),
    ).toBe(1);
  });

  test('links the violation to its pattern, and lists what was not judged', async () => {
    const page = await openReport();
    const problem = page.locator('#pattern-leader-and-followers').getByText('Problem.');
    expect(await problem.isVisible()).toBe(false);
    await page.locator('.pattern-link a').click();
    await eventually(() => problem.isVisible()).toBe(true);
    expect(await page.locator('[data-outcome="not judged"]').innerText()).toContain(
      'needs the event vote-received',
    );
  });

  test('has a lane with the generations of each leader', async () => {
    const page = await openReport();
    // The first lane lies below the axis, the phases and one family of faults.
    await page.locator('canvas.timeline').hover({ position: { x: 600, y: 72 } });
    await eventually(() => page.locator('.tooltip').innerText()).toMatch(
      /n1: seen as the leader, generation \d+/,
    );
  });
});
