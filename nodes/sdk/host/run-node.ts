/**
 * Runs a node program as this process.
 *
 * The process exits at SIGTERM, and when the controller that holds its standard input open is gone.
 * A bug in the program ends it with status 70 and a stack trace on standard error, because a
 * node in an unknown state must not continue. An invalid option ends it with one sentence there.
 */
import { flushCompileCache } from 'node:module';
import type { NodeConfig } from '../../../src/core/seams/system.ts';
import type { NodeId } from '../../../src/core/model/ids.ts';
import { exitStatus, messageOf } from '../../../src/core/errors.ts';
import type { Env } from '../env.ts';
import { exitStatusFor, exitMessage } from '../../kit/exit-report.ts';
import type { NodeProgram } from '../program.ts';
import { hostEnv } from './host-env.ts';

export function runNode(program: NodeProgram): void {
  const config = readConfig();
  if (config === undefined) {
    process.exitCode = exitStatus.usage;
    return;
  }
  // Node saves the cache at exit, but nodes are killed.
  flushCompileCache();
  const env = hostEnv(config);
  process.on('SIGTERM', () => env.exit(0));
  if (config.endsWithStdin) exitWithController(env);
  const crash = (thrown: unknown): void => {
    process.stderr.write(`${exitMessage(thrown)}\n`);
    env.exit(exitStatusFor(thrown));
  };
  process.on('uncaughtException', crash);
  process.on('unhandledRejection', crash);
  const members = [config.id, ...(Object.keys(config.peers) as NodeId[])].toSorted();
  program(env, { members, bugs: config.bugs, options: config.options }).catch(crash);
}

/**
 * Reads the configuration from the environment; if it is invalid, prints why and returns undefined.
 */
function readConfig(): NodeConfig | undefined {
  const text = process.env['DSP_NODE'];
  try {
    if (text === undefined) throw new Error('it is not set');
    return JSON.parse(text) as NodeConfig;
  } catch (error) {
    const why = messageOf(error);
    process.stderr.write(`DSP_NODE must hold the node's configuration as JSON: ${why}\n`);
    return undefined;
  }
}

function exitWithController(env: Env): void {
  const exit = (): void => env.exit(0);
  process.stdin.on('end', exit).on('close', exit).on('error', exit).resume();
}
