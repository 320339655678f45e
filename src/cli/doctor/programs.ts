/** The `dsp doctor` checks of programs and their versions. */
import { execa } from 'execa';
import type { DoctorResult, DoctorProbe } from './probe.ts';

/** The launcher has already refused a Node that is too old. */
export const probeNode: DoctorProbe = async () => ({
  status: 'ok',
  description: `Node ${process.versions.node}`,
});

/** npm installs dsp. */
export const probeNpm: DoctorProbe = async () =>
  (await programVersion('npm', '--version')) ?? {
    status: 'warn',
    description: 'no npm on PATH',
    remedy: 'install Node, which includes npm',
  };

/** If the real Toxiproxy is installed, dsp uses it instead of the embedded one. */
export const probeToxiproxy: DoctorProbe = async () =>
  (await programVersion('toxiproxy-server', '-version')) ?? {
    status: 'ok',
    description: 'no toxiproxy-server on PATH; dsp uses its embedded one',
    remedy: 'for the real one, install Toxiproxy 2.13 or give --toxiproxy PATH',
  };

/** Undefined only if the program is missing. One that is slow or broken is a warning. */
export async function programVersion(
  program: string,
  flag: string,
  timeoutMs = 10_000,
): Promise<DoctorResult | undefined> {
  const { failed, timedOut, code, stdout } = await execa(program, [flag], {
    timeout: timeoutMs,
    reject: false,
    stdin: 'ignore',
  });
  if (code === 'ENOENT') return undefined;
  if (timedOut)
    return {
      status: 'warn',
      description: `${program} ${flag} did not finish within ${timeoutMs / 1000} s`,
      remedy: 'the host may be overloaded; run dsp doctor again',
    };
  const line = stdout.trim().split('\n', 1)[0] ?? '';
  if (failed || line === '')
    return {
      status: 'warn',
      description: `${program} ${flag} ${failed ? 'failed' : 'printed nothing'}`,
      remedy: `run it to see why, or reinstall ${program}`,
    };
  return { status: 'ok', description: `${program} ${line.replace(/^.*version /, '')}` };
}
