/**
 * `--known` and `--fail-on`: which kinds of failure fail a command. A policy decides the exit
 * status and never changes a verdict.
 */
import { readFileSync } from 'node:fs';
import { decodeText } from '../core/decode-text.ts';
import { messageOf, usageError } from '../core/errors.ts';
import { shown } from '../core/shown.ts';
import type { CheckResult } from '../core/verdict.ts';
import { kindsOfCheck, normalFingerprint, untitled, verdictIn } from './fingerprint.ts';
import { kindsOfRun, type FailureGroup, type GroupedRun } from './groups.ts';

export interface Policy {
  readonly known: ReadonlySet<string>;
  readonly failOn: readonly string[];
}

/** The fingerprints that occurred or were expected, by what the policy makes of them. */
export interface Gate {
  readonly passed: boolean;
  readonly failing: readonly string[];
  readonly known: readonly string[];
  /** Not known, but `--fail-on` leaves out their verdict. */
  readonly allowed: readonly string[];
  /** Known, but in none of the runs. */
  readonly gone: readonly string[];
}

/** Undefined without both flags. Throws a usage error for an invalid value or file. */
export function readPolicy(path?: string, verdicts?: string): Policy | undefined {
  if (path === undefined && verdicts === undefined) return undefined;
  const failOn = (verdicts ?? 'invalid,unknown').split(',').map((word) => word.trim());
  if (!failOn.every((word) => ['invalid', 'unknown', 'error'].includes(word)))
    throw usageError(
      `--fail-on is ${shown(verdicts)}; it must be a list of invalid, unknown and error`,
      '--fail-on invalid lets unknown runs pass',
    );
  return { failOn, known: new Set(path === undefined ? [] : knownIn(path)) };
}

function knownIn(path: string): string[] {
  return linesOf(path).flatMap((line, at) => {
    const fingerprint = normalFingerprint(line);
    if (fingerprint === '' || fingerprint.startsWith('#')) return [];
    const place = `--known: ${path}:${at + 1}`;
    if (isError(fingerprint))
      throw usageError(`${place}: an error cannot be excused`, 'remove the line');
    if (/^(invalid|unknown) \S+ \S/.test(fingerprint)) return [fingerprint];
    throw usageError(
      `${place}: ${shown(line)} is not a fingerprint`,
      'one on each line, such as: invalid linearizable not-linearizable stale read',
    );
  });
}

function linesOf(path: string): string[] {
  try {
    return decodeText(readFileSync(path)).split('\n');
  } catch (thrown) {
    throw usageError(
      `--known: ${path} cannot be read: ${messageOf(thrown)}`,
      'begin with an empty file; dsp then prints the lines to add',
    );
  }
}

/** A check that crashed has tested nothing, like a run that did. */
const isError = (fingerprint: string): boolean =>
  /^error |^unknown .* check-failed$/.test(fingerprint);

const isKnown = (fingerprint: string, { known }: Policy): boolean =>
  known.has(fingerprint) || known.has(untitled(fingerprint));

const fails = (fingerprint: string, policy: Policy): boolean =>
  isError(fingerprint) ||
  (!isKnown(fingerprint, policy) && policy.failOn.includes(verdictIn(fingerprint)));

/** Whether the policy lets every failure of a check pass. */
export const excusedBy =
  (policy: Policy | undefined) =>
  (check: CheckResult): boolean =>
    policy !== undefined &&
    !kindsOfCheck(check).some(({ fingerprint }) => fails(fingerprint, policy));

export const runFails = (run: GroupedRun, policy: Policy | undefined): boolean =>
  kindsOfRun(run).some(({ fingerprint }) => policy === undefined || fails(fingerprint, policy));

/** Runs that were not made are never excused, so only a complete command passes. */
export function gateOf(groups: readonly FailureGroup[], policy: Policy, isComplete: boolean): Gate {
  const seen = groups.map(({ fingerprint }) => fingerprint);
  const failing = seen.filter((each) => fails(each, policy));
  return {
    passed: isComplete && failing.length === 0,
    failing,
    known: seen.filter((each) => isKnown(each, policy)),
    allowed: seen.filter((each) => !isKnown(each, policy) && !fails(each, policy)),
    gone: [...policy.known].filter(
      (line) => !seen.some((each) => [each, untitled(each)].includes(line)),
    ),
  };
}

/** Each fingerprint has a line of its own, ready to be copied into the list of known ones. */
export function gateLines(gate: Gate): string[] {
  const part = (title: string, all: readonly string[]): string[] =>
    all.length === 0 ? [] : [`  ${title}:`, ...all.map((each) => `    ${each}`)];
  const why = gate.failing.length === 0 ? ': not all runs were made' : '';
  return [
    gate.passed ? 'gate passed' : `gate failed${why}`,
    ...part(
      'new',
      gate.failing.filter((each) => !isError(each)),
    ),
    ...part('errors, which always fail', gate.failing.filter(isError)),
    ...part('known', gate.known),
    ...part('allowed by --fail-on', gate.allowed),
    ...part('known, but gone from these runs', gate.gone),
  ];
}
