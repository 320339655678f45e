/** `dsp explore` grades by what it observes, whatever the names, and says what it left out. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { exploreDetailsOf } from '../../src/core/findings/explore.ts';
import { severityOf } from '../../src/core/findings/verdict.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import { hasDatabases } from '../support/database-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg']);
  cpSync('test/fixtures/evidence', project.folder, { recursive: true });
  return () => project[Symbol.dispose]();
});

/** Gives the workload the actions that these subjects name. */
function select(subjects: readonly string[], settings: object = {}): void {
  const routes = [...new Set(subjects.flatMap((subject) => subject.split('+')))];
  project.write('case.json', JSON.stringify({ routes, ...settings }));
}

async function run(status: number, command: string): Promise<string> {
  const { exitCode, stdout, stderr } = await project.dsp(...command.split(' '));
  expect(exitCode, stderr + stdout).toBe(status);
  return stdout;
}

/** The latest run's violations and warnings, by subject. */
function findings(): Record<string, string> {
  const all = readVerdict(join(project.folder, 'results/latest')).findings.filter(exploreDetailsOf);
  return Object.fromEntries(
    Array.from(
      Map.groupBy(all, (finding) => exploreDetailsOf(finding)!.subject.id),
      ([id, found]) => [
        id,
        [...new Set(found.map((each) => `${severityOf(each)} ${each.type}`))].join(', '),
      ],
    ),
  );
}

describe.runIf(hasDatabases() && hasNetworks)('dsp explore', { timeout: 600_000 }, () => {
  describe.each([false, true])('with scrambled names: %s', (isScrambled) => {
    test('each bug is one violation', async () => {
      const expected = {
        'large+large': 'safety lost-update',
        'renew+renew': 'safety lost-update',
        'count+count': 'safety lost-update',
        'flag+flag': 'safety both-accepted',
        'redeem+redeem': 'safety both-accepted',
        'retitle+move': 'safety reverted-update',
        'hit+hit': 'safety lost-update',
        'promote+promote': 'safety lost-update',
        'enqueue+enqueue': 'safety duplicate-rows',
        'receipt+receipt': 'safety assertion',
        swallow: 'safety acknowledged-but-partial, warning partial',
        resend: 'safety applied-twice',
        show: 'liveness crash',
      };
      select(Object.keys(expected), { isScrambled });
      await run(1, `explore --only ${Object.keys(expected).join()}`);
      expect(findings()).toEqual(expected);
    });

    test('correct code passes', async () => {
      const raced = ['overwrite', 'locked', 'expire', 'like', 'seat', 'waitlist', 'impatient'];
      const subjects = [
        ...raced.map((route) => `${route}+${route}`),
        'constant',
        'measure',
        'search',
      ];
      select(subjects, { isScrambled });
      const output = await run(0, `explore --only ${subjects.join()}`);
      expect(output).toMatch(/values not compared, because they vary/);
      expect(findings()).toEqual({
        'like+like': 'warning both-accepted',
        'waitlist+waitlist': 'warning both-accepted',
      });
    });
  });

  test('an action without an effect, and a cache in the references, do not pass', async () => {
    select(['denied', 'cached']);
    const output = await run(2, 'explore');
    expect(output).toContain('denied was not tested');
    expect(output).toMatch(/unknown +cached\+cached/);
  });

  test('an action that writes only after another one is explored after it', async () => {
    select(['refund', 'overwrite']);
    await run(1, 'explore --only refund+refund');
    expect(findings()).toEqual({ 'refund.2+refund.2': 'safety lost-update' });
  });

  test('an action that never sends a request does not pass', async () => {
    select(['never', 'constant']);
    expect(await run(2, 'explore')).toContain('never was not tested: it sends no request');
  });

  test('a sweep does not pass an action without an effect, unless it is read-only', async () => {
    const sweep = 'test --nemesis sweep --option sweep.only=lost-reply:api:db';
    const invariants = { stocked: 'SELECT FROM events WHERE stock < 0' };
    select(['overwrite', 'denied'], { invariants });
    expect(await run(2, sweep)).toMatch(/denied succeeds .* but writes nothing/);
    select(['overwrite', 'denied'], { invariants, readOnly: ['denied'] });
    await run(0, sweep);
  });

  test('a warm-up that creates a table is kept, and the run says so', async () => {
    select(['lazy']);
    expect(await run(0, 'explore')).toContain('the warm-up had to be kept');
  });

  test('a line for all requests accepts none, and the printed command replaces it', async () => {
    select(['both']);
    project.write('old.txt', 'invalid explore lost-update events.hits');
    const explore = 'explore --only both+both --known old.txt';
    await run(0, /mark known +npx dsp (.*)/.exec(await run(1, explore))![1]!);
    expect(readFileSync(join(project.folder, 'old.txt'), 'utf8')).toMatch(
      /hits: by both;.*\n\n# both and both .* was lost\n.* lost-update events.views: by both;.*\n$/,
    );
    expect(await run(0, explore)).toContain('gate passed');
  });
});
