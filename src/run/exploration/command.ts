/** Builds the `dsp explore` command that repeats an exploration, or one subject of it. */
import type { Settings } from '../../config/settings.ts';
import { present } from '../../core/data/present.ts';
import type { Plan } from '../../core/model/plan.ts';
import { flagsOf, flagValues } from '../plan/setting-flags.ts';

/** An exploration always needs its configuration file, so that file's settings are left out. */
export function exploreCommand(settings: Settings): string {
  const { overrides, only = [], preemptions, shard, timeLimitSeconds } = settings.explore!;
  const valuesOf = {
    ...flagValues,
    nodes: () => [`${settings.nodes}`],
    seed: () => [settings.seed],
  };
  const exploreFlags = present({
    config: settings.given?.config,
    only: only.length === 0 ? undefined : only.join(','),
    preemptions: preemptions === 1 ? undefined : preemptions,
    shard: shard && `${shard.index}/${shard.count}`,
    timeLimit: timeLimitSeconds,
  });
  return [
    'npx dsp explore',
    ...Object.entries(exploreFlags).flatMap(([key, value]) => flagsOf(key, [String(value)])),
    ...Object.entries(valuesOf).flatMap(([key, valuesIn]) =>
      overrides.includes(key) ? flagsOf(key, valuesIn(settings)) : [],
    ),
  ].join(' ');
}

/** The plan that explores all of this subject, and no other. */
export function withOnlySubject(plan: Plan, id: string | undefined): Plan {
  const { shard: _, timeLimitSeconds: __, ...explore } = plan.explore!;
  return { ...plan, explore: { ...explore, ...(id !== undefined && { only: [id] }) } };
}
