/** `dsp explore` on a service with a broken and a correct route for each rule and each doubt. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { exploreDetailsOf } from '../../src/core/findings/explore.ts';
import { severityOf } from '../../src/core/findings/verdict.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasDatabases } from '../support/database-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const canRun = hasDatabases() && hasNetworks;
const full = { tags: 'full', timeout: 300_000 };

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg', 'ioredis']);
  cpSync('test/fixtures/box-office', project.folder, { recursive: true });
  return () => project[Symbol.dispose]();
});

async function verdictOf(command: string, status: number): Promise<VerdictFile> {
  const { exitCode, stdout, stderr } = await project.dsp(...command.trim().split(' '), '--json');
  expect(exitCode, stderr + stdout.slice(0, 3000)).toBe(status);
  return JSON.parse(stdout) as VerdictFile;
}

function explore(
  variant: 'broken' | 'fixed',
  subjects: string,
  status: number,
  { flags = '', ...workload }: { flags?: string; [field: string]: unknown } = {},
): Promise<VerdictFile> {
  const routes = [...new Set(subjects.split(/[+,]/))];
  project.write('case.json', JSON.stringify({ variant, routes, ...workload }));
  return verdictOf(`explore --quiet --only ${subjects} ${flags}`, status);
}

const findingsOf = ({ checks }: VerdictFile): string[] =>
  checks
    .find(({ checker }) => checker === 'explore')!
    .findings.map((each) => `${severityOf(each)} ${each.type} ${each.title}`.trim())
    .toSorted();

describe.runIf(canRun)('rules', () => {
  const basics = 'like+like,buy+buy,deposit,rename';

  test('reports each bug once, and dsp check agrees', async () => {
    const verdict = await explore('broken', basics, 1);
    expect(findingsOf(verdict)).toEqual([
      'note values-left-out',
      'safety applied-twice audit_log',
      'safety applied-twice shows.balance',
      'safety applied-twice shows.version',
      'safety both-accepted tickets',
      'safety lost-update shows.likes',
      'safety lost-work shows.title',
      'safety lost-work shows.version',
    ]);
    const lost = verdict.findings.find(({ type }) => type === 'lost-update')!;
    expect(exploreDetailsOf(lost)!.effect).toBe('shows.likes is 1 instead of 2');
    const history = readFileSync(join(project.folder, 'results/latest/history.jsonl'), 'utf8');
    expect(history).not.toContain('sk1-');
    const again = await verdictOf('check results/latest', 1);
    expect(again).toMatchObject([{ verdict: 'invalid', summary: verdict.summary }]);
  });

  test('passes the correct twins, and states its coverage', async () => {
    const ignore = ['audit_log', 'shows.version'];
    const verdict = await explore('fixed', basics, 0, { explore: { ignore } });
    expect(findingsOf(verdict)).toEqual(['note values-left-out']);
    expect(verdict.summary).toMatch(/tried (\d+) of \1 interleavings of 2 pairs, and (\d+) of \2 /);
  });

  test('tells the kinds of races apart', full, async () => {
    const routes = ['annotate', 'claim', 'advertise', 'number', 'reward', 'schedule'];
    const pairs = routes.map((route) => `${route}+${route}`).join();
    expect(findingsOf(await explore('broken', pairs, 1))).toEqual([
      'note values-left-out',
      'safety both-accepted shows.owner',
      'safety broken-afterwards job_locks',
      'safety duplicate-rows job_locks',
      'safety duplicate-rows posters',
      'safety duplicate-value tickets.number',
      'safety lost-update shows.notes',
      'safety wrong-value shows.balance',
    ]);
    expect(findingsOf(await explore('fixed', pairs, 0))).toEqual(['note values-left-out']);
  });

  test('tells the kinds of mishandled failures apart', full, async () => {
    const subjects = 'swallow,refuse,sell,print,retitle';
    const routes = [...subjects.split(','), 'title'];
    expect(findingsOf(await explore('broken', subjects, 1, { routes }))).toEqual([
      'safety acknowledged-but-lost shows.balance',
      'safety lost-work shows.balance',
      'safety refused-but-applied refuse',
      'safety stale-read title',
      'warning repeated-call printer POST /tickets/_',
    ]);
    expect(findingsOf(await explore('fixed', subjects, 0, { routes }))).toEqual([]);
  });

  test('reports a service that stops working', full, async () => {
    const subjects = 'leak,hang,crash,trip';
    const flags = '--recovery-bound-seconds 2';
    expect(findingsOf(await explore('broken', subjects, 1, { flags }))).toEqual([
      expect.stringMatching(/^liveness crash /),
      'liveness hang hang',
      'liveness no-recovery trip',
      'liveness open-transaction leak',
    ]);
    expect(findingsOf(await explore('fixed', subjects, 0))).toEqual([]);
  });

  test.for([
    ['crash', /^a node crashed after .* exited with exit code 1/],
    ['panic', /panic: runtime error.*; that was in a trial of panic, after /],
  ] as const)('reports a %s once, with its trial', full, async ([subject, summary]) => {
    const { findings } = await explore('broken', subject, 1);
    expect(findings.filter(({ kind }) => kind !== 'note')).toMatchObject([
      { summary: expect.stringMatching(summary) },
    ]);
  });

  test('an invariant reports a partial change too', full, async () => {
    const paid = 'SELECT id FROM shows WHERE balance = 0 AND id IN (SELECT show FROM tickets)';
    const workload = { invariants: { paid } };
    expect(findingsOf(await explore('broken', 'sell', 1, workload))).toEqual([
      expect.stringMatching(/^safety broken-check .*paid/),
      'safety lost-work shows.balance',
    ]);
    expect(findingsOf(await explore('fixed', 'sell', 0, workload))).toEqual([]);
  });
});

describe.runIf(canRun)('doubts', () => {
  test('names why each subject cannot be judged', full, async () => {
    const subjects = 'remember,waver,display,defer+defer';
    expect(findingsOf(await explore('broken', subjects, 2))).toEqual(
      expect.arrayContaining([
        'note not-fired waver',
        'note unread-link display',
        'note unstable remember',
      ]),
    );
    await explore('fixed', subjects, 0, { explore: { settled: 'SELECT id FROM job_locks' } });
  });

  test('a workload that writes nothing is not valid', full, async () => {
    project.write('case.json', JSON.stringify({ variant: 'fixed', routes: ['title'] }));
    expect(findingsOf(await verdictOf('explore --quiet', 2))).toEqual(['note nothing-written']);
  });

  test('a time limit covers the start of the cluster', full, async () => {
    const verdict = await explore('fixed', 'sell', 2, { flags: '--time-limit 0.001' });
    expect(verdict).toMatchObject({
      summary: 'the time limit of 0.001 s ran out before the cluster was ready',
      interrupted: false,
    });
  });

  test('a time limit ends a request that hangs, and names what is left', full, async () => {
    const flags = '--time-limit 30 --recovery-bound-seconds 3000';
    const verdict = await explore('broken', 'hang', 2, { flags });
    expect(verdict).toMatchObject({ reason: 'budget', interrupted: false });
    expect(verdict.summary).toContain('hang');
  });

  test('--depth first passes with one trial each, and says so', full, async () => {
    const verdict = await explore('fixed', 'buy+buy,sell', 0, { flags: '--depth first' });
    expect(verdict.summary).toContain('only the likeliest trials (--depth first)');
    expect(verdict.exploration!.coverage.map(({ tried }) => tried)).toEqual([1, 1]);
  });
});
