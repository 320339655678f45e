/** Runs a finding's unsafe and safe command beside the example's files, as its reader would. */
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { exitStatus } from '../../src/core/errors.ts';
import { commandOf, type ExampleFinding } from '../../src/cli/init/examples.ts';

export interface Run {
  readonly setting: string;
  readonly expected: string;
  readonly seen: string;
  readonly seconds: number;
  /** Everything that the command printed. */
  readonly output: string;
}

export async function install(folder: URL): Promise<void> {
  // `npm run` hands on the checkout's settings, which a reader of the example does not have.
  await execa('npm', ['install'], {
    cwd: fileURLToPath(folder),
    env: { npm_config_strict_allow_scripts: 'false' },
  });
}

export async function* runPair(folder: URL, finding: ExampleFinding): AsyncGenerator<Run> {
  for (const [expected, setting] of [
    ['invalid', finding.unsafe],
    ['valid', finding.safe],
  ] as const) {
    const run = await runCommand(folder, commandOf(setting, finding.seconds));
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
