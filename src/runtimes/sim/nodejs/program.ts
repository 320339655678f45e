/**
 * Runs an unmodified Node.js program as the process of a simulated node.
 *
 * It is a `NodeProgram` on Env like dsp's own: it has Env's clocks, timers and randomness, and its
 * connections carry bytes instead of frames.
 */
import { isBuiltin } from 'node:module';
import type { Env } from '../../../../nodes/sdk/env.ts';
import type { NodeId } from '../../../core/ids.ts';
import type { NodeProcess } from '../process/node-process.ts';
import { keepAdditionsApart } from './additions.ts';
import type { Bundle } from './bundle.ts';
import { withHandles } from './handles.ts';
import type { NodeJsHost } from './host.ts';
import { nodeJsOn } from './modules.ts';
import { processOf, type ProcessSpec } from './process.ts';
import { signalHandler } from './signals.ts';

/** How to start the program of one node. */
export interface NodeCommand extends Pick<ProcessSpec, 'argv' | 'env' | 'cwd'> {
  readonly bundle: Bundle;
  readonly dataFolder: string;
  readonly temporaryFolder: string;
}

/** `hostOf` completes Env with what only simulated hosts have. */
export const nodeJsProgram =
  (
    commandOf: (node: NodeId) => NodeCommand,
    hostOf: (env: Env, process: NodeProcess) => NodeJsHost,
  ) =>
  async (env: Env, _: unknown, process: NodeProcess): Promise<void> => {
    const { bundle, dataFolder, temporaryFolder, ...command } = commandOf(env.node);
    const host = withHandles(hostOf(env, process));
    const { tree } = host.disk!;
    tree.provideFolder(dataFolder, host.wallNow(), false);
    tree.provideFolder(temporaryFolder, host.wallNow(), true);
    const own = {
      log: (line: string) => env.log(line),
      exit: (status: number) => env.exit(status),
      raise: (signal: string) => process.signal(signal),
    };
    const { uncaught, ...program } = processOf(host, { ...command, ...own });
    process.onUncaught = uncaught;
    process.onSignal = signalHandler(program.process, host.handles, env);
    const nodeJs = nodeJsOn(host, program);
    const getBuiltinModule = (name: string): unknown =>
      isBuiltin(name) ? nodeJs.module(name.replace(/^node:/, '')) : undefined;
    Object.assign(program.process, { getBuiltinModule });
    const running = bundle.run(nodeJs.hostOf(command.argv[1]!), nodeJs.globals);
    keepAdditionsApart();
    await running;
  };
