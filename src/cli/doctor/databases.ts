/** The `dsp doctor` check of whether the simulator can run the installed databases. */
import { realpathSync } from 'node:fs';
import { DspError } from '../../core/errors.ts';
import { installedPaths } from '../../core/host/installed.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { steppingTools } from '../../simulator/stepping/build.ts';
import { Conductor } from '../../simulator/stepping/conductor.ts';
import { whyUnsteppable } from '../../simulator/stepping/steppable.ts';
import type { DoctorResult, DoctorProbe } from './probe.ts';

const servers = ['postgres', 'redis-server', 'valkey-server', 'mariadbd'];

export const probeDatabases: DoctorProbe = async () => {
  // For each installed server, `why` is the reason that the simulator cannot control its binary, if
  // there is one.
  const installed = servers.flatMap((name) =>
    installedPaths(name)
      .slice(0, 1)
      .map((path) => ({ name, why: whyUnsteppable(realpathSync(path)) })),
  );
  if (installed.length === 0)
    return warning('no database is installed', 'apt-get install postgresql redis-server');
  const refused = installed.find(({ why }) => why !== undefined);
  if (refused !== undefined && process.platform === 'linux')
    return warning(`${refused.name}: ${refused.why}`, "install Debian's or conda-forge's build");
  try {
    if (!(await sleepsInVirtualTime()))
      return warning('a test program could not be stepped', 'use --runtime process or docker');
  } catch (error) {
    if (!(error instanceof DspError)) throw error;
    return { status: 'warn', description: error.message, remedy: error.hint ?? '' };
  }
  const names = installed.map(({ name }) => name).join(', ');
  return { status: 'ok', description: `--runtime sim can run ${names}` };
};

const warning = (why: string, remedy: string): DoctorResult => ({
  status: 'warn',
  description: `--runtime sim cannot run databases: ${why}`,
  remedy,
});

/**
 * Starts `sleep 1` under the simulator, and checks that it waits for one second of virtual time. A
 * `Conductor` runs a native program in steps, and each step returns the virtual time until which
 * the program then waits.
 */
async function sleepsInVirtualTime(): Promise<boolean> {
  const tools = await steppingTools();
  using folder = temporaryFolder();
  const command = [installedPaths('sleep')[0] ?? '/bin/sleep', '1'];
  const spec = { tools, folder: folder.path, command, environment: {}, busySeconds: 5 };
  await using conductor = await Conductor.open(spec);
  // The monotonic clock starts at 0, so the deadline must be 1e6 µs. The date is arbitrary.
  const moment = { wallUs: 1e15, monotonicUs: 0, chance: 0 };
  return conductor.step({ kind: 'start' }, moment).deadlineUs === 1e6;
}
