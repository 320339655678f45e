/** docs/start/raft-tutorial.md, followed block by block in an empty folder. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { canServeDisks } from '../support/served-disk.ts';
import { firstClause, follow, install } from '../support/tutorial.ts';
import { blocksOf } from '../support/walkthrough.ts';

const [installation, ...steps] = blocksOf('docs/start/raft-tutorial.md');

test.runIf(canServeDisks())(
  'finds the lost write and its invariant, and passes a whole sweep after the fix',
  { timeout: 2_700_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'dsp-raft-tutorial-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const project = join(folder, 'raft-store');
    await install(installation!.lines, project);
    const output = await follow(steps, project, { stablePartOf: firstClause });
    expect(output).toContain('not judged: leaders-hold-committed-entries');
    expect(output).toMatch(/violated +leaders-hold-committed-entries/);
    expect(output).toMatch(/held +\d+ invariants: .*leaders-hold-committed-entries/);
  },
);
