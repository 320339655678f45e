/**
 * Vitest runs this module before each end-to-end file, so that a failure can be explained later.
 *
 * The file gets a private `TMPDIR`. When a test or a hook fails, the stderr of the last commands is
 * printed, and the temporary files and all recorded output are copied to a new folder in
 * `test-failures`, or in the folder that `DSP_TEST_FAILURES` names.
 */
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { afterAll, beforeEach, inject, type RunnerTask } from 'vitest';
import { type Command, headingOf, recordCommands } from './commands.ts';
import { copyFiles } from './copy-files.ts';
import { enterPrivateFolder, removeOrWarn } from './private-folder.ts';

const failuresFolder = resolve(process.env['DSP_TEST_FAILURES'] || 'test-failures');
const commandsPrinted = 5;
const linesPrinted = 40;

const privateFolder = enterPrivateFolder(inject('temporaryRoot'));
const commands = recordCommands();

beforeEach(({ onTestFailed, task }) => {
  privateFolder.emptyTrash();
  const earlier = new Set(commands);
  onTestFailed(() => {
    const started = commands.filter((command) => !earlier.has(command));
    // A test that starts no command examines the result of an earlier one.
    keepEvidence(task, started.length > 0 ? started : commands);
  });
});

// Vitest requires a destructuring pattern as the first parameter.
// oxlint-disable-next-line no-empty-pattern
afterAll(({}, file) => {
  for (const suite of suitesWithErrors(file)) keepEvidence(suite, commands);
  removeOrWarn(privateFolder.path);
});

/** The errors of a suite are those of its `beforeAll` and `afterAll` hooks. */
function suitesWithErrors(task: RunnerTask): RunnerTask[] {
  if (task.type !== 'suite') return [];
  const nested = task.tasks.flatMap(suitesWithErrors);
  return task.result?.errors?.length ? [task, ...nested] : nested;
}

function keepEvidence(task: RunnerTask, suspects: readonly Command[]): void {
  mkdirSync(failuresFolder, { recursive: true });
  const folder = mkdtempSync(join(failuresFolder, `${basename(task.file.name, '.test.ts')}-`));
  const errors = (task.result?.errors ?? []).map((error) => error.stack ?? error.message);
  writeFileSync(join(folder, 'failure.txt'), [task.fullName, ...errors, ''].join('\n'));
  writeFileSync(join(folder, 'commands.txt'), commands.map(wholeOutputOf).join('\n'));
  copyFiles(privateFolder.path, join(folder, 'tmp'));
  const outputs = suspects.filter(({ stderr }) => stderr !== '').slice(-commandsPrinted);
  const lines = [`FAILED: ${task.fullName}`, ...outputs.map(endOfStderr), `kept in ${folder}`];
  process.stderr.write(`\n${lines.join('\n')}\n\n`);
}

function wholeOutputOf(command: Command): string {
  return `${headingOf(command)}\n--- stdout\n${command.stdout}\n--- stderr\n${command.stderr}\n`;
}

function endOfStderr(command: Command): string {
  const lines = command.stderr.trimEnd().split('\n').slice(-linesPrinted);
  return [headingOf(command), ...lines].join('\n  ');
}
