/** `dsp explore` on a service that sends mails and calls without waiting for them. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { severityOf } from '../../src/core/findings/verdict.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasDatabases } from '../support/database-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg', 'nodemailer']);
  cpSync('test/fixtures/receipts', project.folder, { recursive: true });
  return () => project[Symbol.dispose]();
});

/**
 * Resolves to the severities and types of the findings whose summaries have this `circumstance`.
 * The run must reach a verdict.
 */
async function explore(variant: string, subject: string, circumstance = ''): Promise<string[]> {
  const flags = ['--quiet', '--json', '--only', subject, '--option', `variant=${variant}`];
  const { exitCode, stdout, stderr } = await project.dsp('explore', ...flags);
  expect([0, 1], stderr + stdout.slice(0, 3000)).toContain(exitCode);
  return (JSON.parse(stdout) as VerdictFile).findings
    .filter(({ summary }) => summary.includes(circumstance))
    .map((each) => `${severityOf(each)} ${each.type}`);
}

describe.runIf(hasDatabases() && hasNetworks)(
  'dsp explore',
  { tags: 'full', timeout: 600_000 },
  () => {
    test('sees a mail that a race sends twice, and keeps no subject', async () => {
      expect(await explore('checks-then-mails', 'confirm+confirm')).toEqual([
        'safety repeated-call',
      ]);
      const history = readFileSync(join(project.folder, 'results/latest/history.jsonl'), 'utf8');
      expect(history).toContain('the content of mail, which is only counted');
      expect(history).not.toContain('tangerine');
    });

    test('passes a race in which only the winner sends the mail', async () => {
      expect(await explore('mails-if-stored', 'confirm+confirm')).toEqual([]);
    });

    test('sees a mail for a change that was not stored', async () => {
      expect(await explore('mails-first', 'confirm')).toContain('safety unrecorded-call');
    });

    test('confirms a lost call on a restarted process, whose first call is late', async () => {
      expect(await explore('calls-if-stored', 'confirm')).toContain('safety lost-work');
    });

    test("does not take the late call of a client's retry for a lost one", async () => {
      // A kill after the response does lose the call, because then no client retries.
      const findings = await explore('always-calls', 'confirm', 'killed after INSERT');
      expect(findings).not.toContain('safety lost-work');
    });
  },
);
