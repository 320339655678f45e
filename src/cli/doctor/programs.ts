/**
 * Optional programs, and their versions.
 */
import { execa } from 'execa';
import type { Probe } from './probe.ts';

const timeoutMs = 5000;

/** npm installs dsp and its pinned Node. */
export const probeNpm: Probe = async () => {
  const version = await answer('npm', '--version');
  return version === undefined
    ? { status: 'warn', description: 'no npm on PATH', remedy: 'install Node, which includes npm' }
    : { status: 'ok', description: `npm ${version}` };
};

/** The real Toxiproxy serves the links where it is found. */
export const probeToxiproxy: Probe = async () => {
  const version = await answer('toxiproxy-server', '-version');
  return version === undefined
    ? {
        status: 'ok',
        description: 'no toxiproxy-server on PATH; dsp uses its embedded one',
        remedy: 'for the real one, install Toxiproxy 2.12 or give --toxiproxy PATH',
      }
    : { status: 'ok', description: `toxiproxy-server ${version.replace(/^.*version /, '')}` };
};

/** The first line of the program's output; undefined if it is missing, fails or does not answer. */
async function answer(program: string, ...args: readonly string[]): Promise<string | undefined> {
  const { failed, stdout } = await execa(program, args, {
    timeout: timeoutMs,
    reject: false,
    stdin: 'ignore',
  });
  const line = stdout.trim().split('\n', 1)[0] ?? '';
  return failed || line === '' ? undefined : line;
}
