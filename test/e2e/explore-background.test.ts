/** `dsp explore` on a service with workers, callbacks and a lease, each broken and correct. */
import { cpSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { severityOf } from '../../src/core/findings/verdict.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasDatabases } from '../support/database-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg', 'ioredis']);
  cpSync('test/fixtures/print-shop', project.folder, { recursive: true });
  return () => project[Symbol.dispose]();
});

async function explore(variant: 'broken' | 'fixed', subjects: string): Promise<VerdictFile> {
  const routes = [...new Set(subjects.split(/[+,]/))];
  project.write('case.json', JSON.stringify({ variant, routes }));
  const flags = ['--quiet', '--json', '--only', subjects];
  const { exitCode, stdout, stderr } = await project.dsp('explore', ...flags);
  expect(exitCode, stderr + stdout.slice(0, 3000)).toBe(variant === 'broken' ? 1 : 0);
  return JSON.parse(stdout) as VerdictFile;
}

const violationsOf = ({ findings }: VerdictFile): string[] =>
  findings
    .filter((each) => severityOf(each) === 'safety')
    .map(({ type, title }) => `${type} ${title}`)
    .toSorted();

/** The start of each statement in the finding's picture, with what dsp did to it. */
function pictureOf({ findings }: VerdictFile, title: string): string[] {
  const { rows } = findings.find((each) => each.title === title)!.interleaving!;
  return rows.map(({ text, trouble }) => [text.split(' ')[0], trouble ?? []].flat().join(': '));
}

describe.runIf(hasDatabases() && hasNetworks)(
  'dsp explore',
  { tags: 'full', timeout: 600_000 },
  () => {
    const subjects = 'proof,bind,pay,topUp+topUp';

    test('finds a job that runs twice or never, late callbacks and an expired lease', async () => {
      const verdict = await explore('broken', subjects);
      expect(violationsOf(verdict)).toEqual([
        'applied-twice prints',
        'applied-twice receipts',
        'lost-update accounts.credit',
        'lost-work bindings',
        'stale-callback payments',
      ]);
      expect(pictureOf(verdict, 'prints')).toEqual(
        expect.arrayContaining(['SELECT: dsp held the reply', 'SELECT']),
      );
      expect(pictureOf(verdict, 'bindings')).toContain('BLPOP: dsp then killed the process');
      expect(pictureOf(verdict, 'payments')).toContain('POST: dsp delivered it now');
      const { stdout } = await project.dsp('check', 'results/latest', '--json');
      expect(JSON.parse(stdout)).toMatchObject([{ verdict: 'invalid', summary: verdict.summary }]);
    });

    test('passes the correct twins', async () => {
      expect(violationsOf(await explore('fixed', subjects))).toEqual([]);
    });

    test("lists a broker that it cannot read, and still fails the consumer's statements", async () => {
      const { coverage, untested } = (await explore('fixed', 'relay')).exploration!;
      expect(untested).toContainEqual({
        subject: 'work of relay',
        why: expect.stringContaining('dsp cannot read the link api → broker'),
      });
      expect(coverage[0]!.tried).toBeGreaterThan(3);
    });
  },
);
