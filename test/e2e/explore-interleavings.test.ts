/** The order of statements in an exploration, beside a poller that shares the service's pool. */
import { cpSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import type { ExploreMarks } from '../../src/core/model/explore.ts';
import { commandsIn, databaseProject, hasDatabases } from '../support/database-project.ts';
import type { OwnProject } from '../support/own-project.ts';

describe.runIf(hasDatabases())('dsp explore', () => {
  let project: OwnProject;
  const { start, lines } = commandsIn(() => project);
  beforeAll(async () => {
    project = await databaseProject('basic-drivers');
    cpSync('test/fixtures/interleavings', project.folder, { recursive: true });
    return () => project[Symbol.dispose]();
  });

  async function explore(
    instances: number,
    subjects: string,
    expectedExitCode: number,
    ...flags: string[]
  ) {
    const args = ['explore', ...flags, ...subjects.split(' ').flatMap((id) => ['--only', id])];
    const { exitCode, all } = await start(args, { INSTANCES: `${instances}` });
    expect(exitCode, all).toBe(expectedExitCode);
    const trials: (ExploreMarks['explore-trial'] & { subject: string })[] = [];
    let subject = '';
    for (const { f, value } of lines('history.jsonl').map((line) => JSON.parse(line))) {
      expect(f, JSON.stringify(value)).not.toBe('explore-doubt');
      if (f === 'explore-subject') subject = value.subject.id;
      if (f === 'explore-trial') trials.push({ ...value, subject });
    }
    const of = (id: string) => trials.filter((each) => each.subject === id);
    return {
      confirmed: (id: string) => of(id).find((each) => each.isRepetition)?.observed,
      statuses: (id: string) =>
        new Set(of(id).map(({ observed }) => observed.replies.map((each) => each!.status).join())),
    };
  }

  test('on one instance finds the race, and none behind a mutex or row locks', async () => {
    const safe = ['mutex+mutex', 'forward+forward'];
    const { confirmed, statuses } = await explore(1, `racy+racy ${safe.join(' ')}`, 1);
    const order = confirmed('racy+racy')!.statements.map(
      ({ actor, text }) => `${actor} ${text.split(' ')[0]}`,
    );
    expect(order.join(', ')).toBe(
      '0 BEGIN, 0 SELECT, 1 BEGIN, 1 SELECT, 1 UPDATE, 1 COMMIT, 0 UPDATE, 0 COMMIT',
    );
    for (const id of safe) expect([confirmed(id), ...statuses(id)]).toEqual([undefined, '200,200']);
  });

  test('handles shared Redis, a leak and two preemptions', { tags: 'full' }, async () => {
    const { confirmed } = await explore(1, 'cached+cached mutex+mutex leaky', 1, '--preemptions=2');
    const { before, after } = confirmed('cached+cached')!.rows[0]!;
    expect(Number(after!['n']) - Number(before!['n'])).toBe(1);
    expect(confirmed('leaky')!.openTransaction).toMatch(/^SELECT n /);
  });

  test('resolves deadlocks, and fails a job on either instance', { tags: 'full' }, async () => {
    const { statuses } = await explore(2, 'forward+backward enqueue', 0);
    expect(statuses('forward+backward').isDisjointFrom(new Set(['200,500', '500,200']))).toBe(
      false,
    );
    // One trial kills the instance after it has stored the job.
    expect(statuses('enqueue')).toEqual(new Set(['200', '500', 'no reply']));
  });
});
