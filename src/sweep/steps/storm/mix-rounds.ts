/**
 * Draws the rounds of a mix. Each is short, and has most of the mix's faults and one crash. What
 * the storm may not inject, a mix leaves out too.
 */
import { type CrashPoint, crashPointName } from '../../../core/faults/crash-point.ts';
import { slowReaders, type StormMix } from '../../../core/model/storm-mix.ts';
import { logUniform, type Random } from '../../../core/random.ts';
import type { MixPoints } from './mix-points.ts';
import {
  type BackgroundFault,
  dealer,
  drawBackground,
  drawCrash,
  drawPartition,
  hidingFamilies,
  type StormCrash,
  type StormRound,
} from './rounds.ts';
import type { BackgroundKind, StormFault, StormRole } from './storm-fault.ts';

export interface MixSetting {
  readonly mix: StormMix;
  readonly actions: readonly string[];
  readonly points: MixPoints;
  readonly clockJumpMs: number;
}

/** The other rounds show what the remaining faults do by themselves. */
const chances = { lastingFault: 0.7, idle: 0.8, point: 0.85 };

export function* drawMixRounds(
  storm: StormFault,
  setting: MixSetting,
  random: Random,
): Generator<StormRound, never> {
  const { mix, actions, points } = setting;
  const nextRole = dealer(
    storm.roles.filter(({ reach }) => reach !== 'none'),
    random,
  );
  const nextPoint = {
    idle: pointDealer(points.ofActions, random),
    busy: pointDealer([points.ofLoad, ...points.ofActions], random),
  };
  for (;;) {
    const crashed = nextRole()!;
    const kinds = crashed.crashes.filter((kind) => mix.faults.includes(kind));
    const isIdle = mix.load.includes('idle') && random.chance(chances.idle);
    const background = lastingFaults(crashed, setting, random);
    const point = random.chance(chances.point) ? nextPoint[isIdle ? 'idle' : 'busy']() : undefined;
    const victim = { ...crashed, crashes: kinds, killsStarts: false };
    yield {
      crashed,
      background,
      hidesPeers: background.some(({ family }) => hidingFamilies.has(family)),
      beginsWithLeader: random.chance(0.3),
      actions,
      repeatsActions: true,
      isIdle,
      surges: !isIdle && mix.load.includes('surge'),
      writesBefore: random.integer(1, 8),
      leadShare: background.length === 0 ? 0 : logUniform(random, 0.05, 1.5),
      crashes: kinds.length === 0 ? [] : [briefCrash(victim, point, random)],
    };
  }
}

const familiesOfKinds: Readonly<Partial<Record<BackgroundKind, string>>> = {
  'slow-peers': 'slow-link',
  'slow-clients': 'slow-link',
  'flaky-peers': 'flaky-link',
};

const familiesAt = (at: StormFault['roles'][number]): string[] => [
  ...at.crashes,
  ...(at.shapes.length > 0 ? ['partition'] : []),
  ...kindsAt(at).map((kind) => familiesOfKinds[kind] ?? kind),
];

export function whyNotMixed({ roles, actions }: StormFault, mix: StormMix): string | undefined {
  const allowed = roles.filter(({ reach }) => reach !== 'none').flatMap(familiesAt);
  const wrong = mix.faults.find((family) => ![...allowed, ...actions].includes(family));
  return wrong && `${wrong} is skipped, not promised or impossible in a storm here`;
}

/** A paused node is not killed, so the only node of a role would never crash. */
const kindsAt = ({ background, role }: StormRole): BackgroundKind[] =>
  background.filter((kind) => kind !== 'pause' || role.nodes.length > 1);

function lastingFaults(at: StormRole, setting: MixSetting, random: Random): BackgroundFault[] {
  const { mix, clockJumpMs } = setting;
  const kinds = kindsAt(at);
  const possible = [
    ...(at.shapes.length > 0 ? [drawPartition(at, random)] : []),
    ...kinds.map((kind) => drawBackground(kind, at, random, clockJumpMs)),
  ].filter(({ family }) => mix.faults.includes(family));
  if (mix.load.includes(slowReaders.word) && kinds.includes('slow-clients'))
    possible.push(drawSlowReaders(at, random));
  const drawn = random.shuffle(possible).filter(() => random.chance(chances.lastingFault));
  // A nemesis heals all its faults together.
  return [...new Map(drawn.map((each) => [each.family, each])).values()];
}

const drawSlowReaders = (at: StormRole, random: Random): BackgroundFault => ({
  at,
  family: slowReaders.family,
  fields: { kind: 'limit', kilobytesPerSec: random.integer(2, 20), target: 'clients' },
  hitsVictims: true,
  holdShare: logUniform(random, 0.5, 2),
});

function briefCrash(at: StormRole, point: string | undefined, random: Random): StormCrash {
  return {
    ...drawCrash(at, 0, random),
    point,
    // A trap must be set before the actions begin.
    upSeconds: point === undefined ? logUniform(random, 0.005, 0.5) : 0,
    downSeconds: logUniform(random, 0.01, 0.2),
  };
}

/**
 * The sources take turns, and so do the log lines and the disk calls of each. Otherwise the many
 * calls of one source would crowd out the rest.
 */
function pointDealer(
  sources: readonly (readonly CrashPoint[])[],
  random: Random,
): () => string | undefined {
  const groups = sources.flatMap((points) => [
    ...Map.groupBy(points, ({ call }) => call === 'line').values(),
  ]);
  const dealers = groups.map((same) => dealer([...new Set(same.map(crashPointName))], random));
  const nextDealer = dealer(dealers, random);
  return () => nextDealer()?.();
}
