/**
 * Runs the launcher again on dsp's private Node. PATH stays as it is, so `node` remains the
 * project's own for every server, test command and client program that dsp starts.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { privateNode } from './private-node.js';

export async function relaunch(majorMin) {
  const node = privateNode(majorMin);
  const args = process.argv.slice(1);
  // From Node 22.15 on, the process can be replaced, and keeps its pid and its signals.
  process.execve?.(node, [node, ...args], process.env);

  // src/cli/relaunched.ts reads the variable.
  const env = { ...process.env, DSP_LAUNCHER_PID: String(process.pid) };
  const child = spawn(node, args, { stdio: 'inherit', env });
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => child.kill(name));
  const [status, signal] = await once(child, 'exit');
  process.exitCode = status ?? 128 + constants.signals[signal];
}
