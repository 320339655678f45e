/**
 * The faults that a nemesis draws from a seed, without a cluster: the values of its `start`s in a
 * minute.
 */
import { nodeIds } from '../src/core/model/ids.ts';
import { seededRandom } from '../src/core/random.ts';
import { ok } from '../src/core/seams/client.ts';
import type { Nemesis } from '../src/core/seams/nemesis.ts';
import { nsPerMs } from '../src/core/time.ts';
import { onNemesis } from '../src/core/generator/on-threads.ts';
import { simulate } from '../src/core/generator/simulate.ts';
import type { ClusterLayout } from './scopes.ts';

/** In chronological order. */
export function firstFaults(
  nemesis: Nemesis,
  seed: string | number,
  options: Readonly<Record<string, string>> = {},
  leaderFirst = false,
  layout: ClusterLayout = { nodes: nodeIds(5) },
): readonly unknown[] {
  const rhythm = nemesis.generator({
    ...layout,
    random: seededRandom(seed),
    stability: { faultSeconds: [2, 5], calmSeconds: [1, 3] },
    options,
    leaderFirst,
  });
  const { history } = simulate({
    generator: onNemesis(nemesis.family, rhythm),
    clientThreads: 1,
    nemeses: [nemesis.family],
    respond: () => ({ latencyNs: nsPerMs, completion: ok() }),
    secondsMax: 60,
  });
  return history.entries
    .filter(({ type, f }) => type === 'invoke' && f === 'start')
    .map(({ value }) => value);
}
