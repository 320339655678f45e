/**
 * Selects the parts that a node is built from. A part is the code of one pattern, and a planted bug
 * (`--bug`) is a faulty replacement for it. Both have the same type, so a node program does not
 * know which one it got.
 */
import { usageError } from '../../src/core/errors.ts';
import { nearestHint } from '../../src/core/text/nearest.ts';
import type { PlantedBug, PlantedBugs } from '../../src/core/seams/pattern.ts';
import type { BugInfo } from '../../src/core/seams/system.ts';
import type { PatternName } from '../patterns/registry.ts';

/** One part, and the planted bugs of its pattern that can replace it. */
export interface Replaceable<Part> {
  readonly pattern: PatternName;
  readonly part: Part;
  readonly bugs: PlantedBugs<NoInfer<Part>>;
  /**
   * Bugs of other patterns that replace this part as well, because it implements the rule that they
   * break.
   */
  readonly bugsOf?: Readonly<Partial<Record<PatternName, PlantedBugs<NoInfer<Part>>>>>;
}

export const replaceable = <Part>(
  pattern: PatternName,
  part: Part,
  bugs: PlantedBugs<NoInfer<Part>>,
  bugsOf: NonNullable<Replaceable<Part>['bugsOf']> = {},
): Replaceable<Part> => ({ pattern, part, bugs, bugsOf });

export interface ReplaceableParts<Parts> {
  /** Every bug that can be planted in this system. */
  readonly bugs: readonly BugInfo[];
  /**
   * The parts with these bugs planted; throws a usage error for an unknown bug, or for two in one
   * part.
   */
  with(bugs: readonly string[]): Parts;
}

/** A bug that can be planted, with the faulty part that implements it. */
interface Plantable<Parts> {
  /** The name of the part that the bug replaces. */
  readonly slot: keyof Parts;
  readonly info: BugInfo;
  readonly part: unknown;
}

/** The keys of `table` are the names that the node program uses for its parts. */
export function replaceableParts<Parts extends object>(table: {
  readonly [Slot in keyof Parts]: Replaceable<Parts[Slot]>;
}): ReplaceableParts<Parts> {
  const entries = Object.entries(table) as [keyof Parts, Replaceable<unknown>][];
  const correct = Object.fromEntries(entries.map(([slot, { part }]) => [slot, part])) as Parts;
  // Every bug of every part, with the id `pattern/name` that `--bug` takes.
  const plantable = entries.flatMap(([slot, { pattern, bugs, bugsOf }]) =>
    Object.entries({ [pattern]: bugs, ...bugsOf }).flatMap(([patternName, planted]) =>
      Object.entries(planted).map(([name, bug]) =>
        plantableAt<Parts>(slot, `${patternName}/${name}`, bug),
      ),
    ),
  );
  return {
    bugs: plantable.map(({ info }) => info),
    with(bugs) {
      const planted = new Map<keyof Parts, Plantable<Parts>>();
      for (const id of bugs) {
        const bug = plantable.find(({ info }) => info.id === id) ?? throwUnknownBug(id, plantable);
        const other = planted.get(bug.slot);
        if (other !== undefined && other !== bug)
          throw usageError(`--bug: ${id} and ${other.info.id} replace the same part; plant one`);
        planted.set(bug.slot, bug);
      }
      const buggy = Object.fromEntries([...planted].map(([slot, { part }]) => [slot, part]));
      return { ...correct, ...buggy };
    },
  };
}

const plantableAt = <Parts>(
  slot: keyof Parts,
  id: string,
  { mistake, shows, part }: PlantedBug<unknown>,
): Plantable<Parts> => ({ slot, info: { id, mistake, shows }, part });

function throwUnknownBug(id: string, known: readonly { readonly info: BugInfo }[]): never {
  const ids = known.map(({ info }) => info.id);
  throw usageError(`--bug: ${id} is not known`, nearestHint(id, ids));
}
