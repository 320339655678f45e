/** The content of `dsp list`, collected from the registries, so that it is always complete. */
import { checkers } from '../../checkers/registry.ts';
import { patterns } from '../../nodes/patterns/registry.ts';
import type { Pattern } from '../core/seams/pattern.ts';
import type { Workload } from '../core/seams/workload.ts';
import { allNemesesOf, type Definitions } from '../run/plan/definitions.ts';
import { loadOptionsOf } from '../run/plan/load-options.ts';
import { sweepEntry } from '../run/plan/sweep-settings.ts';
import type { Section } from './sections.ts';

export interface CatalogueEntry {
  readonly name: string;
  readonly description: string;
  /** For a system, a workload or a nemesis: the names that `--option NAME=VALUE` accepts. */
  readonly options?: Readonly<Record<string, string>>;
  /** For a pattern: what `--pattern` selects, and the pattern's bugs and invariants. */
  readonly workload?: string;
  readonly nemeses?: readonly string[];
  readonly bugs?: readonly string[];
  readonly invariants?: readonly string[];
  /**
   * For a pattern: the system that it is tested in. For a bug: where it can be planted, and what
   * exposes it.
   */
  readonly system?: string;
  readonly shownUnder?: readonly string[];
  readonly foundAs?: readonly string[];
}

export const catalogue = (
  defined: Definitions,
): Readonly<Record<Section, readonly CatalogueEntry[]>> => ({
  systems: named(defined.systems),
  patterns: Object.entries<Pattern>(patterns).map(([name, pattern]) => ({
    name,
    description: pattern.description,
    system: pattern.system,
    workload: pattern.workload,
    nemeses: pattern.nemeses,
    bugs: Object.keys(pattern.bugs),
    invariants: pattern.invariants.map((invariant) => invariant.name),
  })),
  workloads: named(withLoadOptions(defined.workloads)),
  nemeses: [
    { name: 'none', description: 'no faults' },
    ...named({ sweep: sweepEntry, ...allNemesesOf(defined) }),
  ],
  checkers: named(checkers),
  bugs: Object.values(defined.systems).flatMap((system) =>
    system.bugs.map(({ id, mistake, shows }) => ({
      name: id,
      description: mistake,
      system: system.name,
      shownUnder: shows.under,
      foundAs: shows.as,
    })),
  ),
});

const withLoadOptions = (workloads: Definitions['workloads']): Definitions['workloads'] =>
  Object.fromEntries(
    Object.entries(workloads).map(([name, workload]) => [name, withLoadOptionsOf(workload)]),
  );

const withLoadOptionsOf = (workload: Workload): Workload => ({
  ...workload,
  options: { ...workload.options, ...loadOptionsOf(workload, workload.calls) },
});

const named = (
  registry: Readonly<Record<string, Pick<CatalogueEntry, 'description' | 'options'>>>,
): readonly CatalogueEntry[] =>
  Object.entries(registry).map(([name, { description, options }]) =>
    options === undefined ? { name, description } : { name, description, options },
  );
