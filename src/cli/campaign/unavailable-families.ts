/** The fault families that this host's container daemon cannot inject, each with the reason. */
import { nemeses } from '../../../nemeses/registry.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import type { Unavailable } from '../../core/seams/runtime.ts';

export async function unavailableFamilies(runtime: string): Promise<ReadonlyMap<string, string>> {
  if (!traitsOf(runtime).usesImages) return new Map();
  const { connectDocker } = await import('../../runtimes/docker/daemon.ts');
  const { reportedUnavailable } = await import('../../runtimes/docker/unavailable-faults.ts');
  // Errors are ignored: a coordinator needs no daemon, and otherwise the first run reports it.
  const unavailable = await connectDocker()
    .then(reportedUnavailable)
    .catch((): Unavailable => ({}));
  return new Map(
    Object.values<Nemesis>(nemeses).flatMap(({ family, needs }) =>
      needs.flatMap((need) => unavailable[need] ?? []).map((why) => [family, why] as const),
    ),
  );
}
