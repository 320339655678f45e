import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterEach, describe, expect, test } from 'vitest';
import { type SimulatedSystem, simulatedSystems } from '../../nodes/simulated-systems.ts';
import { replicatedLog } from '../../nodes/replicated-log/system.ts';
import { systems } from '../../nodes/systems.ts';
import { clusterSpec } from '../../test/support/cluster-spec.ts';
import { simulatedCluster } from '../../test/support/simulated-cluster.ts';
import { nodeId } from '../core/model/ids.ts';
import { usesEnv } from '../core/model/roles.ts';
import type { Cluster } from '../core/seams/runtime.ts';
import { nsPerSecond, sleep } from '../core/time.ts';
import { outputInMemory } from './output.ts';
import { whyNotSimulated, simRuntime } from './runtime.ts';

const correct = simulatedSystems['replicated-log']!;
const never = new AbortController().signal;

/** The correct program, but n1 also calls `act` a second after its start. */
const withFirstNode = (act: () => void): SimulatedSystem => ({
  ...correct,
  async program(env, settings) {
    if (env.node === nodeId(1)) env.after(1000, act);
    await correct.program(env, settings);
  },
});

const listeners = () => process.listenerCount('unhandledRejection');
const before = listeners();
afterEach(() => expect(listeners()).toBe(before));

/** The unexpected exits that are reported within two seconds. */
async function exitsOf(cluster: Cluster): Promise<string[]> {
  const exits: string[] = [];
  cluster.nodes.onUnexpectedExit((node, how) => exits.push(`${node}: ${how}`));
  await sleep(cluster.clock, 2 * nsPerSecond);
  return exits;
}

describe('a simulated cluster', () => {
  test('reports no exit while its nodes work', async () => {
    await using cluster = await simulatedCluster();
    expect(await exitsOf(cluster)).toEqual([]);
    expect(await cluster.nodes.state(nodeId(1))).toBe('running');
  });

  test('reports a node that throws as exit code 70, and the others keep running', async () => {
    const system = withFirstNode(() => {
      throw new Error('a defect');
    });
    await using cluster = await simulatedCluster({}, { system });
    expect(await exitsOf(cluster)).toEqual(['n1: exit code 70']);
    expect(await cluster.nodes.state(nodeId(1))).toBe('dead');
    expect(await cluster.nodes.state(nodeId(2))).toBe('running');
  });

  test('reports an exit that came before the listener was added', async () => {
    const system = withFirstNode(() => {
      throw new Error('a defect');
    });
    await using cluster = await simulatedCluster({}, { system });
    await sleep(cluster.clock, 2 * nsPerSecond);
    expect(await exitsOf(cluster)).toEqual(['n1: exit code 70']);
  });

  test('does not report a node that the runtime killed', async () => {
    await using cluster = await simulatedCluster();
    await cluster.nodes.kill(nodeId(1));
    expect(await exitsOf(cluster)).toEqual([]);
  });

  test('fails to start when a node dies, says which, and leaves nothing behind', async () => {
    const system: SimulatedSystem = {
      ...correct,
      program: () => Promise.reject(new Error('no such thing')),
    };
    await expect(simulatedCluster({}, { system })).rejects.toThrow(
      /^node n\d exited during startup: exit code 70/,
    );
  });

  test('does not start with an invalid option', async () => {
    const options = { 'sim.sync-ms': 'slow' };
    await expect(simulatedCluster({ options })).rejects.toThrow('--option sim.sync-ms is "slow"');
  });

  test('runs an hour of virtual time without waiting', async () => {
    const runtime = simRuntime({ output: outputInMemory() });
    const began = runtime.date().getTime();
    const spec = clusterSpec({ system: replicatedLog, runFolder: 'nowhere' });
    await using cluster = await runtime.start(spec, never);
    for (const node of cluster.nodes.ids) await cluster.nodes.kill(node);
    await sleep(cluster.clock, 3600 * nsPerSecond);
    expect(runtime.date().getTime() - began).toBeGreaterThanOrEqual(3_600_000);
  });
});

describe('an unhandled rejection', () => {
  const program = fileURLToPath(
    new URL('../../test/fixtures/programs/forgetful-node.ts', import.meta.url),
  );
  const run = (...args: string[]) => execa(process.execPath, [program, ...args], { reject: false });

  test('in node code ends that node with exit code 70', async () => {
    const { stdout, stderr } = await run();
    expect({ stderr, ...(JSON.parse(stdout) as object) }).toEqual({
      stderr: '',
      ends: ['n1: exit code 70'],
      listening: 0,
    });
  });

  test('reaches other listeners only when it is not from a node', async () => {
    const reported: unknown[] = [];
    const others = process.listeners('unhandledRejection');
    process.removeAllListeners('unhandledRejection');
    const listener = (reason: unknown) => void reported.push(reason);
    process.on('unhandledRejection', listener);
    {
      const forget = () => void Promise.reject(new Error("the node's"));
      await using first = await simulatedCluster({}, { system: withFirstNode(forget) });
      await using second = await simulatedCluster();
      expect(await exitsOf(first)).toEqual(['n1: exit code 70']);
      void Promise.reject(new Error('another'));
      expect(await exitsOf(second)).toEqual([]);
    }
    expect(process.listeners('unhandledRejection')).toEqual([listener]);
    process.off('unhandledRejection', listener);
    for (const other of others) process.on('unhandledRejection', other);
    expect(reported).toEqual([new Error('another')]);
  });

  test('in other code ends the process', async () => {
    const { stdout, stderr, exitCode } = await run('elsewhere');
    expect({ stdout, exitCode }).toEqual({ stdout: '', exitCode: 1 });
    expect(stderr).toContain('nobody cared');
  });
});

describe('which systems can be simulated', () => {
  test('all whose nodes are built-in programs', () => {
    const programs = Object.values(systems).filter(usesEnv);
    expect(programs).not.toEqual([]);
    expect(programs.flatMap((system) => whyNotSimulated(system) ?? [])).toEqual([]);
  });

  test('no other server: the refusal says which runtimes can run it', () => {
    expect(whyNotSimulated(systems.etcd)).toMatch(/^etcd is started by etcd,.*--runtime process/);
  });
});
