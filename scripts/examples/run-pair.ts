/** Runs a finding's unsafe and safe command beside the example's files, as its reader would. */
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { exitStatus } from '../../src/core/errors.ts';
import { exampleCommand, type ExampleFinding } from '../../src/cli/init/examples.ts';
import { installLocked } from '../../test/support/locked-packages.ts';

export interface Run {
  readonly setting: string;
  readonly expected: string;
  readonly seen: string;
  readonly seconds: number;
  /** Everything that the command printed. */
  readonly output: string;
}

/** Like the reader's `npm install`, with locked versions. */
export async function install(folder: URL): Promise<void> {
  const path = fileURLToPath(folder);
  await installLocked(path, path, fileURLToPath(new URL('../..', import.meta.url)));
}

export async function* runPair(folder: URL, finding: ExampleFinding): AsyncGenerator<Run> {
  for (const [expected, setting] of [
    ['invalid', finding.unsafe],
    ['valid', finding.safe],
  ] as const) {
    const run = await runCommand(folder, exampleCommand(setting, finding.seconds));
    yield { setting: setting.setting, expected, ...run };
  }
}

export async function runCommand(
  folder: URL,
  command: string,
): Promise<Omit<Run, 'setting' | 'expected'>> {
  const { exitCode, durationMs, all } = await execa('sh', ['-c', `${command} --quiet`], {
    cwd: fileURLToPath(folder),
    reject: false,
    all: true,
    stdin: 'ignore',
    env: { CI: 'true', NO_COLOR: '1' },
  });
  const [seen = `exit status ${exitCode}`] =
    Object.entries(exitStatus).find(([, status]) => status === exitCode) ?? [];
  return { seen, seconds: Math.round(durationMs / 1000), output: all };
}
