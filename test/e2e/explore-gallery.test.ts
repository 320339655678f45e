/** `dsp explore` on the gallery's Node.js services, without their `once` and invariants. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { exploreDetailsOf } from '../../src/core/findings/explore.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasDatabases } from '../support/database-project.ts';
import { installGallery, verdictOf } from '../support/gallery.ts';

const withoutChecks = `import config from './dsp.config.ts';
for (const workload of Object.values(config.workloads)) {
  delete workload.once;
  delete workload.invariants;
}
export default config;`;

const bugsIn = ({ findings }: VerdictFile): string[] =>
  findings
    .filter(exploreDetailsOf)
    .map(({ kind, type, title }) => `${kind} ${type} ${title}`)
    .toSorted();

describe.runIf(hasDatabases())('dsp explore', { tags: 'full', timeout: 600_000 }, () => {
  let gallery: string;
  beforeAll(async () => {
    const folder = await installGallery();
    gallery = folder.path;
    return () => folder[Symbol.dispose]();
  });

  test.each([
    ['lost-update', 'lost-update'],
    ['check-then-insert', 'both-accepted'],
    ['write-skew', 'both-accepted'],
    ['retried-commit', 'applied-twice'],
    ['job-not-idempotent', 'applied-twice'],
    ['expiring-lock', 'lost-update'],
    ['stale-cache', 'stale-read'],
    ['no-idempotency-key', 'repeated-call'],
    ['no-outbox', 'lost-work'],
  ])('reports %s as %s, as the full plan does, and passes its fix', async (name, type) => {
    const folder = join(gallery, name);
    writeFileSync(join(folder, 'bare.config.ts'), withoutChecks);
    const bug = await verdictOf(folder, '--config bare.config.ts', 'explore');
    expect([bug.verdict, bug.findings[0]?.type], bug.summary).toEqual(['invalid', type]);
    const fix = await verdictOf(folder, '--config bare.config.ts --option fixed=true', 'explore');
    expect(fix.verdict, fix.summary).toBe('valid');
    expect(fix.findings.map((each) => each.type)).not.toContain(type);

    // The default plan is reduced, and must lose no finding of the full one.
    const all = await verdictOf(folder, '--config bare.config.ts --depth all', 'explore');
    expect(bugsIn(bug)).toEqual(bugsIn(all));
  });
});
