/** Runs a team's tests against the cluster of a run, with the same guards as its nodes. */
import { roleOf } from '../../../core/model/topology.ts';
import { openTestSandbox } from '../../../runtimes/test-sandbox/sandbox.ts';
import type { SandboxSpec } from '../../../runtimes/test-sandbox/spec.ts';
import { runTestCommand, type TestCommandOptions } from '../../traffic/test-command.ts';
import type { RunContext } from '../../../run/phases/run-context.ts';
import { testEnvironmentOf } from './test-environment.ts';

export async function runTests(
  { plan, cluster, resolved: { system }, runFolder, warn }: RunContext,
  command: readonly string[],
  options: Omit<TestCommandOptions, 'sandbox' | 'environment'>,
): ReturnType<typeof runTestCommand> {
  const { topology, nodes } = cluster;
  const { hostname, port } = new URL(options.recorder.url);
  const listening = nodes.ids.filter((node) => roleOf(topology, node)!.listens);
  const spec: SandboxSpec = {
    system,
    topology,
    runFolder,
    recorder: { host: hostname, port: Number(port || 80) },
    nodes: new Map(listening.map((node) => [node, nodes.address!(node)])),
    warn: (line) => warn?.(line),
  };
  await using sandbox = await openTestSandbox(spec, plan.network ?? 'auto');
  const environment = testEnvironmentOf(cluster, system);
  return await runTestCommand(command, { ...options, environment, sandbox });
}
