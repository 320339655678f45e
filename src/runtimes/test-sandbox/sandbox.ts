/**
 * Gives a team's tests the guards of the nodes (ADR 37). Tests often begin by emptying a database,
 * and their settings are those of a developer's machine.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { NetworkChoice } from '../../core/model/plan.ts';
import { type TestSandbox, testCommandName } from '../../core/seams/test-sandbox.ts';
import { superviseRun } from '../supervisor/supervisor.ts';
import { whyNotIsolated } from './available.ts';
import { describeBlockedTests } from './blocked.ts';
import { endTests } from './end-tests.ts';
import { isolatedMounts, sharedMounts } from './mounts.ts';
import { openTestNetwork } from './network.ts';
import type { SandboxSpec } from './spec.ts';
import { variableCheck } from './variables.ts';

/** `choice` is the run's `--network`. Disposal ends all that is left in the sandbox. */
export async function openTestSandbox(
  spec: SandboxSpec,
  choice: NetworkChoice,
): Promise<TestSandbox & AsyncDisposable> {
  const why = whyNotIsolated(spec.system, choice);
  await using starting = new AsyncDisposableStack();
  const supervisor = starting.use(superviseRun(join(spec.runFolder, 'tests')));
  const folder = supervisor.temporaryFolder;
  mkdirSync(folder);
  const network =
    why === undefined ? starting.use(await openTestNetwork(spec, supervisor)) : undefined;
  const mounts = network ? isolatedMounts(spec, network.names, folder) : sharedMounts(spec);
  const variables = variableCheck(spec, why);
  const started = starting.move();
  return {
    confinement: { kind: 'testCommand', network: network?.prefix ?? [], mounts, variables },
    supervisor,
    end: (group) => endTests(group, supervisor.tagOf(testCommandName)),
    async reportBlocked() {
      const targets = (await network?.blocked()) ?? [];
      if (targets.length === 0) return undefined;
      const warning = describeBlockedTests(spec, targets);
      spec.warn(warning);
      return warning;
    },
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
