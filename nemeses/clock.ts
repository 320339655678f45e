/**
 * clock: skews the clocks of nodes, in a mode drawn for each fault; the host's own clock is never
 * changed.
 *
 * Code that relies on wall clocks breaks under `offset` and `strobe`; code that expects durations
 * to be the same on all nodes breaks under `drift`. A fault is proved by comparing the clocks with
 * true time for a second.
 */
import { z } from 'zod';
import type { Clocks } from '../src/core/seams/host-faults.ts';
import type { FaultEffect } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { hostClock } from '../src/core/time.ts';
import { hostFaultNemesis, type InstalledHostFault } from './host-fault.ts';
import {
  clockBounds,
  type ClockFault,
  clockModes,
  drawClockFault,
  installClockFault,
  isCorrect,
  showsFault,
} from './clock-modes.ts';
import { observeClock, type ObservedClock } from './clock-readings.ts';
import { clocksOf } from './clocks-and-disks.ts';
import { runningNodes } from './leader.ts';
import { choice } from './options.ts';

/** These have had a drift or a strobe, whose end takes the whole second to verify. */
const unsteadyClocks = new WeakSet<Clocks>();

export const clock = hostFaultNemesis<ClockFault, ObservedClock>({
  family: 'clock',
  description: `skews the clocks of nodes (modes: ${clockModes.join(', ')}; ${clockBounds})`,
  needs: ['clocks.offset', 'clocks.drift', 'clocks.strobe'],
  install(cluster, node, fault) {
    if (fault.mode !== 'offset') unsteadyClocks.add(clocksOf(cluster));
    return installClockFault(clocksOf(cluster), node, fault);
  },
  heal: (cluster, node) => clocksOf(cluster).heal(node),
  read: (cluster, node) => observeClock(clocksOf(cluster), cluster.clock, node),
  readHealed(cluster, node) {
    const clocks = clocksOf(cluster);
    // A simulated second costs nothing, and recorded simulations have it.
    const mayEndEarly = cluster.clock === hostClock && !unsteadyClocks.has(clocks);
    return observeClock(clocks, cluster.clock, node, mayEndEarly ? isCorrect : undefined);
  },
  isInstalled: (observed, fault) => showsFault(fault, observed),
  isHealthy: isCorrect,
  effect: clockEffect,

  drawFaults(options) {
    const modes = choice(options, 'clock.mode', clockModes);
    return (random) => drawClockFault(random.fork('mode').pick(modes), random);
  },
  options: { 'clock.mode': `the modes to draw from: ${clockModes.join(', ')}` },
  fields() {
    const offsetMs = z.number().describe('how far the wall clock is ahead; negative for behind');
    const rate = z.number().positive().describe('the speed of the clocks; 1 is correct');
    const periodMs = z.number().positive().describe('the period of the jumps');
    return [
      { mode: z.literal('offset').describe('the clock jumps once'), offsetMs },
      { mode: z.literal('drift').describe('the clocks run fast or slow'), rate },
      { mode: z.literal('strobe').describe('the clock jumps back and forth'), offsetMs, periodMs },
    ];
  },
});

/** Whether a running target saw the skew. A node that is dead or paused never reads its clock. */
async function clockEffect(
  cluster: Cluster,
  { fault, targets, after }: InstalledHostFault<ClockFault, ObservedClock>,
): Promise<FaultEffect> {
  const running = (await runningNodes(cluster.nodes)).filter((node) => targets.includes(node));
  if (running.length === 0)
    return { hit: false, why: 'its nodes were down or paused when it began and when it ended' };
  const isSkewed = (observed: ObservedClock) =>
    observed.isPlanned !== true && showsFault(fault, observed);
  if (running.some((node) => isSkewed(after[node]!))) return { hit: true };
  // A node that had no process at installation gave only a planned reading. It runs now, so read
  // its real clock.
  const restarted = running.filter((node) => after[node]!.isPlanned);
  const readings = await Promise.all(
    restarted.map((node) => observeClock(clocksOf(cluster), cluster.clock, node)),
  );
  return readings.some(isSkewed)
    ? { hit: true }
    : { hit: false, why: `the clock of ${running.join(', ')} did not change; run dsp doctor` };
}
