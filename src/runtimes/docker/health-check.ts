/** Runs a role's health check in its container. */
import { text } from 'node:stream/consumers';
import type { DockerContainer } from './daemon.ts';

/** Some checks start a client program, which takes far longer than a status request may. */
const timeoutMs = 10_000;

/** Rejects, with the last line of the command's output, unless it exits with 0 in time. */
export async function runHealthCheck(
  container: DockerContainer,
  command: readonly string[],
): Promise<void> {
  const output = { AttachStdout: true, AttachStderr: true, Tty: true };
  const exec = await container.exec({ Cmd: [...command], ...output });
  const stream = await exec.start({ Tty: true, abortSignal: AbortSignal.timeout(timeoutMs) });
  const lastLine = (await text(stream)).trim().split('\n').at(-1);
  const { ExitCode } = await exec.inspect();
  if (ExitCode !== 0)
    throw new Error(`its health check exited with ${ExitCode}${lastLine ? `: ${lastLine}` : ''}`);
}
