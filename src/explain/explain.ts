/** Looks up a name that a run prints, in all topics. It needs no configuration and no run. */
import { usageError } from '../core/errors.ts';
import { nearestFew } from '../core/text/nearest.ts';
import { checkers } from './checkers.ts';
import type { Explanation, Topic } from './explanation.ts';
import { findings } from './findings/groups.ts';
import { namesOfLabel } from './labels.ts';
import { outcomes } from './outcomes.ts';
import { bugs, invariants, patterns } from './patterns.ts';
import { promises } from './promises.ts';
import { rules } from './rules.ts';
import { nemeses, systems, workloads } from './run-parts.ts';
import { stepParts } from './steps/composed.ts';
import { crashStates, steps, stepsLike } from './steps/explain-step.ts';
import { gaps } from './steps/gaps.ts';
import { verdicts } from './verdicts.ts';

/** The meanings of one name are printed in this order. */
export const topics: readonly Topic[] = [
  steps,
  stepParts,
  findings,
  promises,
  invariants,
  rules,
  verdicts,
  outcomes,
  checkers,
  gaps,
  crashStates,
  nemeses,
  workloads,
  patterns,
  systems,
  bugs,
];

/** Every meaning of the name; empty if it has none. */
export function explanationsOf(printed: string): readonly Explanation[] {
  const promise = promises.explain(promiseIn(printed));
  if (promise.length > 0 && printed.includes(': ')) return promise;
  const meaningsOf = (name: string) => topics.flatMap((topic) => topic.explain(name));
  const name = nameIn(printed);
  const exact = [name, ...namesOfLabel(printed)].flatMap(meaningsOf);
  if (exact.length > 0) return exact;
  const inOtherCase = allNames().find((each) => each.toLowerCase() === name.toLowerCase());
  if (inOtherCase !== undefined) return meaningsOf(inOtherCase);
  // A fingerprint begins with the type of its finding.
  return findings.explain(printed.split(' ', 1)[0]!);
}

export function unknownName(printed: string): Error {
  const name = nameIn(printed);
  const near = nearestFew(name, [...new Set([...allNames(), ...stepsLike(name)])]);
  const suggestion = near.length > 0 ? `did you mean ${near.join(', ')}? ` : '';
  return usageError(
    `${printed} is not a name that dsp can explain`,
    `${suggestion}dsp explain lists the names; for a custom fault or rule, explain ACTION or rule`,
  );
}

const allNames = (): string[] => topics.flatMap(({ names }) => names);

/** Results write `lost write`, `unknown (vacuous):` and `one-holder (in part),`. */
const nameIn = (printed: string): string =>
  printed
    .trim()
    .replace(/( \((?:in part|assumed)\))?[,;:]?$/, '')
    .replace(/^(?:invalid|unknown) \((.+)\)$/, '$1')
    .replaceAll(/\s+/g, '-');

/** A promise is printed as it is declared: `durability: 'kill'`, or `survives: ['io-error']`. */
const promiseIn = (printed: string): string =>
  /^survives: \['?([\w-]+)'?\]/.exec(printed)?.[1] ?? printed.split(':', 1)[0]!;
