/** `dsp explore` on MariaDB, with a service whose account is not root. */
import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commandsIn, hasDatabases } from '../support/database-project.ts';
import { ownProject } from '../support/own-project.ts';

test.runIf(hasDatabases())('finds a lost update on MariaDB, and passes its fix', async () => {
  using project = await ownProject(['mysql2']);
  cpSync('test/fixtures/databases/tickets', project.folder, { recursive: true });
  project.write('package.json', '{"type":"module"}');
  const { start } = commandsIn(() => project);
  const bug = await start(['explore', '--only', 'sell+sell']);
  expect(bug.exitCode, bug.all).toBe(1);
  expect(bug.all).toContain('shows.seats');
  const fix = await start(['explore', '--option', 'fixed=true']);
  expect(fix.exitCode, fix.all).toBe(0);
});
