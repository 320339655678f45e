/**
 * Finds the parameters that no single request reveals. Siblings are paths that differ only at the
 * same positions, and that the service handles alike. Enough of them are one endpoint.
 *
 * `approve`, `reject` and `ship` may also run the same statements. So the less the words look like
 * names of rows, the more siblings it takes.
 */
import { LRUCache } from 'lru-cache';
import { isIdentifyingName } from './evidence.ts';
import { type JudgedSegment, pathTemplateOf } from './parameters.ts';
import { fileEnding, mountWord } from './segments.ts';

/** By what the service does with the words that differ. */
const siblingsMin = { selectsRows: 3, folders: 4, passesOn: 8, nothingSeen: 16 };
const segmentsMax = 32;
const pathsKeptMax = 256;

interface Generalisation {
  readonly segments: readonly JudgedSegment[];
  readonly countMin: number;
}

export interface SiblingMatch {
  readonly path: string;
  /** The earlier paths that this request has shown to be the same endpoint. */
  readonly replaced: readonly string[];
}

export class SiblingPaths {
  /** By behaviour and general path: the paths so far, or `merged` once there were enough. */
  readonly #groups = new LRUCache<string, Map<string, string> | 'merged'>({ max: 20_000 });

  /** `behaviour` is equal for requests that the service handles alike. */
  add(segments: readonly JudgedSegment[], behaviour: string, hasWritten: boolean): SiblingMatch {
    const path = pathTemplateOf(segments);
    for (const general of generalisationsOf(segments, hasWritten)) {
      const key = `${behaviour} ${general.countMin} ${pathTemplateOf(general.segments)}`;
      const group = this.#groups.get(key) ?? new Map<string, string>();
      if (group !== 'merged') {
        // The first masked word must vary. Otherwise a narrower generalisation is enough.
        const first = segments.find((each, index) => each !== general.segments[index])!;
        group.set(path, first.text);
        const isEnough = new Set(group.values()).size >= general.countMin;
        if (!isEnough && group.size > pathsKeptMax) group.delete(path);
        this.#groups.set(key, isEnough ? 'merged' : group);
        if (!isEnough) continue;
      }
      const wider = this.add(general.segments, behaviour, hasWritten);
      return {
        ...wider,
        replaced: [...(group === 'merged' ? [] : group.keys()), ...wider.replaced],
      };
    }
    return { path, replaced: [] };
  }
}

function* generalisationsOf(
  segments: readonly JudgedSegment[],
  hasWritten: boolean,
): Generator<Generalisation> {
  if (segments.length > segmentsMax) return;
  const words = segments.filter(({ isParameter, text }) => !isParameter && !mountWord.test(text));
  const countMinOf = (segment: JudgedSegment): number => {
    const { uses, mayBeVerb } = segment;
    const isAction = mayBeVerb || segments[segments.indexOf(segment) - 1]?.isParameter === true;
    if (uses.length > 0) {
      const selects = uses.some(
        ({ isSearched, column }) => isSearched && isIdentifyingName(column),
      );
      return selects && !isAction ? siblingsMin.selectsRows : siblingsMin.passesOn;
    }
    // Handlers that write no row are alike only because dsp sees nothing of them.
    return hasWritten || (!isAction && segment !== words[0]) ? siblingsMin.nothingSeen : Infinity;
  };
  const masking = (chosen: readonly JudgedSegment[]): Generalisation => ({
    segments: segments.map((each) =>
      chosen.includes(each) ? { ...each, isParameter: true } : each,
    ),
    countMin: Math.max(...chosen.map(countMinOf)),
  });

  // The folders above a file, however many there are.
  const file = segments.at(-1)!;
  if (file.isParameter && fileEnding.test(file.word))
    for (const folder of words.slice(1)) {
      const above = segments.slice(0, segments.indexOf(folder));
      yield { segments: [...above, file], countMin: siblingsMin.folders };
    }
  const used = words.filter(({ uses }) => uses.length > 0);
  if (used.length > 1) yield masking(used);
  yield* words.map((word) => masking([word])).filter(({ countMin }) => countMin < Infinity);
}
