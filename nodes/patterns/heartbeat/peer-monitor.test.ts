import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../../src/core/model/ids.ts';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { heartbeatBugs } from './bugs.ts';
import { fixedTimeout } from './failure-detector.ts';
import { sendHeartbeats } from './heartbeat.ts';
import { peerMonitor, type MakePeerMonitor } from './peer-monitor.ts';

const [a, b] = ['a', 'b'] as [NodeId, NodeId];

/** A monitor of a and b, which both send heartbeats; those of `silent` are lost. */
function monitorWith(make: MakePeerMonitor = peerMonitor) {
  const { simulation, env } = simulatedNode();
  const given = env();
  const sent: NodeId[] = [];
  const silent = new Set<NodeId>();
  const monitor = make(given, {
    peers: [a, b],
    intervalMs: 100,
    connectMsMax: 700,
    suspicion: () => fixedTimeout(given.random, { timeoutMsMin: 500, timeoutMsMax: 500 }),
    send: (to) => sent.push(to),
  });
  sendHeartbeats(given, 100, () => {
    for (const peer of [a, b]) if (!silent.has(peer)) monitor.receive(peer);
  });
  return { simulation, node: given.node, monitor, sent, silent };
}

describe('a monitor of peers', () => {
  test('sends heartbeats to all, and suspects no peer that sends them', async () => {
    const { simulation, monitor, sent } = monitorWith();
    await simulation.run(10_050);
    expect(sent.filter((to) => to === a).length).toBe(100);
    expect(monitor.suspected()).toEqual([]);
  });

  test('suspects a silent peer, and trusts it when its heartbeats resume', async () => {
    const { simulation, monitor, silent } = monitorWith();
    await simulation.run(1000);
    silent.add(b);
    await simulation.run(400);
    expect(monitor.suspected()).toEqual([]);
    await simulation.run(300);
    expect(monitor.suspected()).toEqual([b]);
    silent.clear();
    await simulation.run(110);
    expect(monitor.suspected()).toEqual([]);
  });

  test('waits for peers to connect after it starts, and then suspects one that has not', async () => {
    const { simulation, monitor, silent } = monitorWith();
    silent.add(a).add(b);
    await simulation.run(750);
    expect(monitor.suspected()).toEqual([]);
    silent.delete(a);
    await simulation.run(200);
    expect(monitor.suspected()).toEqual([b]);
  });

  test('suspects no node after it was suspended itself', async () => {
    const { simulation, node, monitor, silent } = monitorWith();
    await pauseFor(simulation, node, silent);
    expect(monitor.suspected()).toEqual([]);
  });
});

describe('planted monitors', () => {
  test('forget-to-reset keeps suspecting a peer whose heartbeats have resumed', async () => {
    const { simulation, monitor, silent } = monitorWith(heartbeatBugs['forget-to-reset'].part);
    silent.add(b);
    await simulation.run(1000);
    silent.clear();
    await simulation.run(1000);
    expect(monitor.suspected()).toEqual([b]);
  });

  test('blame-others-when-slow suspects all others after a pause', async () => {
    const { part } = heartbeatBugs['blame-others-when-slow'];
    const { simulation, node, monitor, silent } = monitorWith(part);
    await pauseFor(simulation, node, silent);
    expect(monitor.suspected()).toEqual([a, b]);
  });
});

/** Resolves when the node has resumed, before it receives any message. */
async function pauseFor(
  simulation: ReturnType<typeof simulatedNode>['simulation'],
  node: NodeId,
  silent: Set<NodeId>,
) {
  await simulation.run(1000);
  simulation.pause(node);
  for (const peer of [a, b]) silent.add(peer);
  await simulation.run(5000);
  simulation.resume(node);
  await simulation.run(1);
}
