/** `dsp explore` on requests that update every row of a table. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { exploreDetailsOf } from '../../src/core/findings/explore.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasDatabases } from '../support/database-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject } from '../support/own-project.ts';

const full = { tags: 'full', timeout: 300_000 };

describe.runIf(hasDatabases() && hasNetworks)('a change of 1,000 rows', () => {
  test.for([
    ['/fixed/raise', 'reprice', undefined, undefined],
    ['/broken/raise', 'reprice', 'applied-twice', '(id = 1) and 999 similar rows'],
    ['/broken/halves', 'reprice', 'acknowledged-but-partial', '(id = 1) and 499 similar rows'],
    ['/broken/bargain', 'reprice+reprice', 'lost-update', '(id = 177)'],
  ] as const)('%s as %s gives %s, from a small history', full, async ([path, only, type, rows]) => {
    using project = await ownProject(['pg']);
    cpSync('test/fixtures/price-list', project.folder, { recursive: true });
    project.write('case.json', JSON.stringify({ path, rows: 1000 }));
    const { exitCode, stdout, stderr } = await project.dsp('explore', '--only', only, '--json');
    expect(exitCode, stderr + stdout.slice(0, 3000)).toBe(type ? 1 : 0);
    const { findings } = JSON.parse(stdout) as VerdictFile;
    const found = findings.find((each) => each.type === type && each.title === 'items.price');
    const labels = found && exploreDetailsOf(found)!.comparison.rows.map(({ label }) => label);
    expect(labels?.find((label) => label.startsWith('items.price'))).toBe(
      rows && `items.price ${rows}`,
    );
    const history = readFileSync(join(project.folder, 'results/latest/history.jsonl'), 'utf8');
    expect(history).not.toContain('sk1-');
    expect(history.length).toBeLessThan(200_000);
  });
});
