import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { findLeader } from '../../../nemeses/leader.ts';
import { partition } from '../../../nemeses/partition.ts';
import { replicatedLog } from '../../../nodes/replicated-log/system.ts';
import { withRole } from '../../../test/support/sole-role.ts';
import { nodeIds } from '../../core/model/ids.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import { nsPerSecond, sleep } from '../../core/time.ts';
import { simulatedCluster } from '../../../test/support/simulated-cluster.ts';
import { settle, waitForQuiet } from './settle.ts';

const nodes = nodeIds(3);
const never = new AbortController().signal;

let cluster: Cluster;
beforeEach(async () => void (cluster = await simulatedCluster({ nodes })));
afterEach(() => cluster[Symbol.asyncDispose]());

/** The result of waiting, and its duration in seconds. */
async function wait(quietSeconds: number, boundSeconds: number, signal = never) {
  const beganNs = cluster.clock.now();
  const deadlineNs = beganNs + boundSeconds * nsPerSecond;
  const quiet = { quietSeconds, deadlineNs };
  const unsettled = await waitForQuiet(cluster, replicatedLog, quiet, signal);
  return { unsettled, seconds: (cluster.clock.now() - beganNs) / nsPerSecond };
}

const isolateLeader = () => {
  const value = { shape: 'leader-alone', mode: 'blackhole', order: nodes };
  return partition.apply({ f: 'start', value }, cluster);
};

describe('a cluster at its start', () => {
  test('has settled when all nodes know one leader, and else is told of when the bound has passed', async () => {
    expect(await settle(cluster, replicatedLog, 5, never)).toBeUndefined();
    await isolateLeader();
    await sleep(cluster.clock, 3 * nsPerSecond);
    const unsettled = await settle(cluster, replicatedLog, 5, never);
    expect(Object.values(unsettled!.leaders)).toContain(null);
    expect(unsettled!.silent).toEqual([]);
  });
});

describe('a quiet period', () => {
  test('lasts as long as it should in a cluster that is settled', async () => {
    const { unsettled, seconds } = await wait(3, 1);
    expect(unsettled).toBeUndefined();
    expect(seconds).toBeGreaterThanOrEqual(3);
    expect(seconds).toBeLessThan(3.5);
  });

  test('may begin after the deadline if the wait does, but only in a cluster that is settled', async () => {
    const late = await wait(3, -5);
    expect(late.unsettled).toBeUndefined();
    expect(late.seconds).toBeGreaterThanOrEqual(3);
    const { leader } = await findLeader(cluster.nodes);
    await isolateLeader();
    await sleep(cluster.clock, 3 * nsPerSecond);
    expect((await wait(3, -5)).unsettled).toMatchObject({ leaders: { [leader!]: null } });
  });

  test('begins again when another node leads', async () => {
    const { leader } = await findLeader(cluster.nodes);
    const waiting = wait(3, 20);
    await sleep(cluster.clock, 2 * nsPerSecond);
    await cluster.nodes.kill(leader!);
    await cluster.nodes.restart(leader!);
    const { unsettled, seconds } = await waiting;
    expect(unsettled).toBeUndefined();
    expect(seconds).toBeGreaterThan(5);
  });

  test('never begins while a node follows no leader, and it is named', async () => {
    const { leader } = await findLeader(cluster.nodes);
    await isolateLeader();
    const { unsettled, seconds } = await wait(1, 10);
    expect(seconds).toBeGreaterThan(10);
    expect(unsettled).toMatchObject({ leaders: { [leader!]: null }, silent: [] });
  });

  test('does not wait for a node that is dead, but for one that runs and is silent', async () => {
    const [n1] = nodes;
    await cluster.nodes.kill(n1!);
    expect((await wait(1, 20)).unsettled).toBeUndefined();
    const silent: Cluster = {
      ...cluster,
      nodes: { ...cluster.nodes, state: async () => 'running' },
    };
    const quiet = { quietSeconds: 1, deadlineNs: cluster.clock.now() + nsPerSecond };
    expect(await waitForQuiet(silent, replicatedLog, quiet, never)).toMatchObject({
      silent: [n1],
    });
  });

  /** The cluster, where a status of n1 gets lost whenever `isLost` says so. */
  const losingStatuses = (isLost: () => boolean): Cluster => ({
    ...cluster,
    nodes: {
      ...cluster.nodes,
      status: async (node) => (node === 'n1' && isLost() ? undefined : cluster.nodes.status(node)),
    },
  });

  test('that begins too late because of a silent node names that node', async () => {
    const deadlineNs = cluster.clock.now() + 1.1 * nsPerSecond;
    const late = losingStatuses(() => cluster.clock.now() < deadlineNs);
    const unsettled = await waitForQuiet(
      late,
      replicatedLog,
      { quietSeconds: 1, deadlineNs },
      never,
    );
    expect(unsettled?.silent).toEqual(['n1']);
  });

  test('names a silent node also if the system counts as settled without it', async () => {
    const deadlineNs = cluster.clock.now() + 1.1 * nsPerSecond;
    const late = losingStatuses(() => cluster.clock.now() < deadlineNs);
    const lenient = withRole(replicatedLog, { settled: () => true });
    const unsettled = await waitForQuiet(late, lenient, { quietSeconds: 2, deadlineNs }, never);
    expect(unsettled?.silent).toEqual(['n1']);
  });

  test('survives lost statuses only if nodes are asked again', async () => {
    let asked = 0;
    const lossy = losingStatuses(() => asked++ % 2 === 0);
    const waitFrom = (retryFromNs: number) => {
      const quiet = { quietSeconds: 1, deadlineNs: cluster.clock.now() + 3 * nsPerSecond };
      return waitForQuiet(lossy, replicatedLog, { ...quiet, retryFromNs }, never);
    };
    expect(await waitFrom(0)).toBeUndefined();
    expect(await waitFrom(Infinity)).toMatchObject({ silent: ['n1'] });
  });

  test('ends with the run', async () => {
    const ending = new AbortController();
    const waiting = wait(60, 60, ending.signal);
    await sleep(cluster.clock, nsPerSecond);
    ending.abort();
    expect((await waiting).seconds).toBeLessThan(2);
  });
});
