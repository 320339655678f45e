/** "Did you mean …": the valid value nearest to the user's input. */
import leven from 'leven';

/**
 * The candidate that contains the input, or else the one with the smallest edit distance to it, if
 * that is small enough for a typo.
 */
export function nearest(input: string, candidates: readonly string[]): string | undefined {
  return nearestFew(input, candidates)[0];
}

/** The first few of the candidates that are nearest to the input, if they are near enough. */
export function nearestFew(input: string, candidates: readonly string[]): string[] {
  const distances = candidates.map((candidate) => distanceOf(input, candidate));
  const least = distances.reduce((a, b) => Math.min(a, b), Infinity);
  if (least > Math.max(2, input.length / 2)) return [];
  return candidates.filter((_, index) => distances[index] === least).slice(0, suggestionsMax);
}

/** One sentence: the nearest value if there is one, then all of them. */
export function nearestHint(input: string, candidates: readonly string[]): string {
  const suggestion = nearest(input, candidates);
  const all = `valid: ${candidates.join(', ')}`;
  return suggestion === undefined ? all : `did you mean ${suggestion}? (${all})`;
}

/** Like `nearestHint`, for a list that may be too long to read. `listedIn` says where it is. */
export function briefHint(input: string, candidates: readonly string[], listedIn: string): string {
  if (candidates.length <= listedMax) return nearestHint(input, candidates);
  const suggestion = nearest(input, candidates);
  return suggestion === undefined ? `see ${listedIn}` : `did you mean ${suggestion}?`;
}

const suggestionsMax = 6;
const listedMax = 30;
const abbreviationLengthMin = 3;

const distanceOf = (input: string, candidate: string): number =>
  input.length >= abbreviationLengthMin && candidate.includes(input) ? 0 : leven(input, candidate);
