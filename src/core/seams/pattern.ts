/**
 * The interface of a distributed-systems pattern, such as a write-ahead log, to the rest of dsp.
 * The patterns are in `nodes/patterns`, each with its own folder and a line in the registry. A
 * pattern's implementation inside a node is its *part*.
 */
import type { EventLabels } from '../model/trace.ts';
import type { ClueFinder } from './clue.ts';
import type { Invariant } from './invariant.ts';
import type { ObservedInvariant } from './observed-invariant.ts';
import type { BugTrigger } from './system.ts';

export interface Pattern {
  /** One sentence for `dsp list`. */
  readonly description: string;
  /**
   * What `--pattern` selects: a system that runs the pattern, a workload that depends on it, and
   * faults that stress it.
   */
  readonly system: string;
  readonly workload: string;
  readonly nemeses: readonly string[];
  /** Default options of these for `--pattern` and for the pattern's bugs. */
  readonly options?: Readonly<Record<string, string>>;
  readonly bugs: PlantedBugs<unknown>;
  /** The events that its part traces, and how the report shows them. */
  readonly events: EventLabels;
  /** Invariants over these events, for any system that runs the pattern. */
  readonly invariants: readonly Invariant[];
  /** The invariants that judge a user's system, from the events that dsp observes there. */
  readonly observed?: readonly ObservedInvariant[];
  /**
   * For a pattern whose bugs clients can see: one of these checkers judges it in a user's system,
   * provided that one of the faults in `under`, if given, has taken effect.
   */
  readonly judgedBy?: { readonly checkers: readonly string[]; readonly under?: readonly string[] };
  /** What its events can add to the story of a finding. */
  readonly clues?: readonly ClueFinder[];
}

/**
 * Planted bugs by name: complete parts with one classic bug each. The correct part has no code for
 * them.
 */
export type PlantedBugs<Part> = Readonly<Record<string, PlantedBug<Part>>>;

export interface PlantedBug<Part> {
  /** What the part does wrong: a clause that continues "it …". */
  readonly mistake: string;
  readonly shows: BugTrigger;
  /** Called instead of the correct part, with the same arguments. */
  readonly part: Part;
}
