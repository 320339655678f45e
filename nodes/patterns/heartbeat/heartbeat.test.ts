import { describe, expect, test } from 'vitest';
import type { WallTimeMs } from '../../../src/core/time.ts';
import type { Env } from '../../sdk/env.ts';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { sendHeartbeats } from './heartbeat.ts';
import { failureDetector, fixedTimeout } from './failure-detector.ts';

const policyOf = ({ random }: Env) =>
  fixedTimeout(random, { timeoutMsMin: 300, timeoutMsMax: 600 });

describe('heartbeats', () => {
  test('come at every interval until they are cancelled', async () => {
    const { simulation, env } = simulatedNode();
    let count = 0;
    const cancel = sendHeartbeats(env(), 100, () => count++);
    await simulation.run(1050);
    cancel();
    await simulation.run(1000);
    expect(count).toBe(10);
  });
});

describe('failure detector', () => {
  test('suspects after a silence between its bounds', async () => {
    const { simulation, env } = simulatedNode();
    const suspicions: number[] = [];
    failureDetector(env(), policyOf(env()), () => suspicions.push(simulation.time.nowMs));
    const startedAt = simulation.time.nowMs;
    await simulation.runUntil(() => suspicions.length > 0, 600);
    expect(suspicions[0]! - startedAt).toBeGreaterThanOrEqual(300);
  });

  test('does not suspect a sender whose heartbeats arrive in time', async () => {
    const { simulation, env } = simulatedNode();
    let suspicions = 0;
    const detector = failureDetector(env(), policyOf(env()), () => suspicions++);
    sendHeartbeats(env(), 290, () => detector.receive());
    await simulation.run(60_000);
    expect(suspicions).toBe(0);
  });

  test('suspects repeatedly while the silence lasts, and no longer after a message', async () => {
    const { simulation, env } = simulatedNode();
    let suspicions = 0;
    const detector = failureDetector(env(), policyOf(env()), () => suspicions++);
    await simulation.run(3000);
    expect(suspicions).toBeGreaterThanOrEqual(5);
    sendHeartbeats(env(), 100, () => detector.receive());
    await simulation.run(600);
    const before = suspicions;
    await simulation.run(10_000);
    expect(suspicions).toBe(before);
  });

  test('several detectors of the same silence do not fire at the same time', async () => {
    const firsts = await Promise.all(
      Array.from({ length: 10 }, async (_, seed) => {
        const { simulation, env } = simulatedNode(seed);
        let at = 0;
        failureDetector(env(), policyOf(env()), () => (at ||= simulation.time.nowMs));
        await simulation.run(700);
        return at;
      }),
    );
    expect(new Set(firsts).size).toBeGreaterThan(7);
  });

  test('a jump of the wall clock neither causes nor prevents a suspicion', async () => {
    const { simulation, env } = simulatedNode();
    let wallMs = 1_000_000;
    const skewed = { ...env(), wallNow: () => (wallMs += 3_600_000) as WallTimeMs };
    let suspicions = 0;
    const detector = failureDetector(skewed, policyOf(skewed), () => suspicions++);
    const cancel = sendHeartbeats(skewed, 100, () => {
      skewed.wallNow();
      detector.receive();
    });
    await simulation.run(5000);
    expect(suspicions).toBe(0);
    cancel();
    wallMs = 0;
    await simulation.run(700);
    expect(suspicions).toBe(1);
  });

  test('says how long the silence has lasted', async () => {
    const { simulation, env } = simulatedNode();
    const detector = failureDetector(env(), policyOf(env()), () => {});
    await simulation.run(50);
    detector.receive();
    await simulation.run(120);
    expect(detector.silenceMs()).toBe(120);
  });

  test('suspects no node after it is stopped', async () => {
    const { simulation, env } = simulatedNode();
    let suspicions = 0;
    failureDetector(env(), policyOf(env()), () => suspicions++).stop();
    await simulation.run(5000);
    expect(suspicions).toBe(0);
  });
});
