/** A team pastes the line that dsp prints, and both tools then pass its service but not a bug. */
import { cpSync } from 'node:fs';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { hasDatabases } from '../support/database-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg']);
  cpSync('test/fixtures/intent', project.folder, { recursive: true });
  return () => {
    vi.unstubAllEnvs();
    project[Symbol.dispose]();
  };
});

const declare = (line: string): void =>
  project.write('declared.mjs', `export default {\n${line}\n};`);

async function run(status: number, command: string): Promise<string> {
  const { exitCode, stdout, stderr } = await project.dsp(...command.split(' '));
  expect(exitCode, stderr + stdout).toBe(status);
  return stderr + stdout;
}

const sweep =
  'test --nemesis sweep --seed 1 --option sweep.only=error-reply:api:db --recovery-bound-seconds 5';

describe.runIf(hasDatabases() && hasNetworks)('effects', { timeout: 300_000 }, () => {
  test.each(['explore', sweep])('the line that %s prints hides no bug', async (command) => {
    const [line] = /effects: \{.*\/\/.*/.exec(await run(1, command))!;
    // The table's name must not make the word after it a secret.
    expect(line).toContain("{ seen_token: 'optional' }");
    declare(line.replace('{', "{ ordres: 'required',"));
    const passed = await run(0, command);
    expect(passed).toMatch(/assumed +request_log is optional/);
    expect(passed).toMatch(/declared +not checked: seen_token may be missing/);
    expect(passed).toMatch(/declares ordres, .* did you mean orders\?/);
    await run(0, 'check results/latest');
    vi.stubEnv('BUG', '1');
    expect(await run(1, command)).toMatch(/(never updates|no row in) invoices/);
  });

  test.each(["'optinal'", "['required', 'optional']", '[]'])('%s is refused', async (intent) => {
    declare(`effects: { orders: ${intent} }`);
    expect(await run(64, 'explore')).toContain("dsp.config.mjs: effects.orders must be 'required'");
  });
});
