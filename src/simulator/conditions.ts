/**
 * The conditions of a simulated run: the speed and reliability of its network and disks when no
 * fault is injected. A frame is one message or one write on a simulated connection.
 *
 * They are drawn from the seed. Many bugs need a coincidence (two candidates at once, a response
 * that arrives after the next request), and which coincidences can happen depends on latencies.
 * With one fixed set of conditions some bugs could never appear. Conditions that are set by an
 * option are not drawn.
 */
import type { NetworkLimits } from '../core/model/simulated-record.ts';
import { logUniform, seededRandom, type Random } from '../core/random.ts';

export interface NetworkConditions {
  /** Most frames have a latency between these bounds, with a uniform distribution. */
  readonly latencyMsMin: number;
  readonly latencyMsMax: number;
  /** The share of frames that take up to ten times as long, as if behind a queue. */
  readonly slowShare: number;
  /** How often a permanently open connection is reset at random. */
  readonly lossesPerHour: number;
}

export interface Conditions extends NetworkConditions {
  /** How long a disk takes to sync. */
  readonly syncMs: number;
}

/** Loopback on a quiet host. */
export const quietConditions: Conditions = {
  latencyMsMin: 0.1,
  latencyMsMax: 0.5,
  slowShare: 0,
  lossesPerHour: 0,
  syncMs: 0.3,
};

/**
 * A quarter of all seeds get a quiet host, half a slower network and disk, and a quarter a network
 * that also delays frames and loses connections.
 */
export function drawConditions(seed: string): Conditions {
  // The labels of the forks determine the drawn values, so changing one breaks replays.
  const random = seededRandom(seed).fork('weather');
  const roll = random.fork('kind').fraction();
  if (roll < 0.25) return quietConditions;
  const slow = {
    ...quietConditions,
    ...slowNetwork(random.fork('network')),
    syncMs: round(logUniform(random.fork('disk'), 0.1, 10)),
  };
  return roll < 0.75 ? slow : { ...slow, ...unreliableNetwork(random.fork('worse')) };
}

function slowNetwork(random: Random): Partial<NetworkConditions> {
  const latencyMsMin = round(logUniform(random, 0.2, 5));
  return { latencyMsMin, latencyMsMax: round(latencyMsMin * logUniform(random, 1.5, 10)) };
}

const unreliableNetwork = (random: Random): Partial<NetworkConditions> => ({
  slowShare: round(logUniform(random, 0.002, 0.3)),
  lossesPerHour: Math.round(logUniform(random, 20, 3000)),
});

/** Whether any condition is worse than on a quiet host. */
export const areHarsh = (conditions: Conditions): boolean =>
  Object.entries(quietConditions).some(
    ([name, quietValue]) => conditions[name as keyof Conditions] > quietValue,
  );

export const networkLimitsOf = (conditions: NetworkConditions): NetworkLimits => ({
  latencyMsMax: conditions.latencyMsMax,
  hasSlowFrames: conditions.slowShare > 0,
  hasRandomResets: conditions.lossesPerHour > 0,
});

/** Three significant digits are precise enough, and short to read. */
const round = (value: number): number => Number(value.toPrecision(3));

/** One line for the history and the report. */
export function describeConditions(conditions: Conditions): string {
  const { latencyMsMin, latencyMsMax, slowShare, lossesPerHour, syncMs } = conditions;
  return [
    `latency ${latencyMsMin}–${latencyMsMax} ms`,
    `sync ${syncMs} ms`,
    ...(slowShare > 0 ? [`${round(slowShare * 100)} % slow`] : []),
    ...(lossesPerHour > 0 ? [`${lossesPerHour} losses an hour`] : []),
  ].join(', ');
}
