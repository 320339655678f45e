/**
 * The gate decides whether a command passes under `--known` and `--fail-on`, which together are the
 * policy. It applies the policy to all runs, and lists which failures are new, known, or no longer
 * occur.
 *
 * A fingerprint is a line of text that identifies a kind of failure, and a `--known` file lists
 * those to excuse. An alias is a broader fingerprint that an earlier version gave the same failure.
 */
import type { Assertion } from '../core/model/assertions.ts';
import {
  exactNamesOf,
  hasCause,
  hasScope,
  isErrorFingerprint,
  type FailureKind,
} from './fingerprint.ts';
import { goalFingerprint } from './goals.ts';
import { hasUnfinishedSteps, kindsOfRun, type FailureGroup, type GroupedRun } from './groups.ts';
import type { KnownLine } from './known-file.ts';
import { fails, linesFor, type FailurePolicy } from './policy.ts';

/** The gate's result. The lists hold fingerprints. */
export interface GateResult {
  readonly passed: boolean;
  readonly failing: readonly string[];
  readonly known: readonly string[];
  /** Not in `--known`, but `--fail-on` does not include their verdict. */
  readonly allowed: readonly string[];
  /** In `--known`, but not seen in any run. */
  readonly gone: readonly string[];
  /** Lines of `--known` that matched only through an older, broader alias; absent if none did. */
  readonly inexact?: readonly string[];
  /**
   * A sweep, which tests one fault after another, stopped at a violation, so its other steps are
   * untested.
   */
  readonly stoppedEarly?: true;
}

export interface GateEvaluator {
  add(run: GroupedRun): void;
  /**
   * `isComplete` says that all planned runs finished; without that, the gate fails. `unmet` are the
   * assertions that should hold in some run, but never did.
   */
  result(
    groups: readonly FailureGroup[],
    isComplete: boolean,
    unmet?: readonly Assertion[],
  ): GateResult;
}

/** Evaluates each run and not each group, because an alias may match only some runs of a group. */
export function openGate(policy: FailurePolicy): GateEvaluator {
  // Fingerprints that fail the command, and those that no line of `--known` matches.
  const failing = new Set<string>();
  const unlisted = new Set<string>();
  // Lines of `--known` that matched a failure, and those that matched one only through an alias.
  const used = new Set<KnownLine>();
  const inexact = new Set<KnownLine>();
  const displayLines = (lines: readonly KnownLine[]) => [...new Set(lines.map(displayLine))];
  const judge = (kind: FailureKind): void => {
    const lines = linesFor(kind, policy);
    if (fails(kind, policy)) failing.add(kind.fingerprint);
    if (lines.length === 0) unlisted.add(kind.fingerprint);
    for (const line of lines) used.add(line);
    const broad = lines.filter(
      ({ readings }) => !exactNamesOf(kind).some((name) => readings.includes(name)),
    );
    // A line without a cause excuses other bugs, even if the exact line stands beside it.
    if (broad.length < lines.length && !hasCause(kind)) return;
    for (const line of broad) inexact.add(line);
  };
  let stoppedEarly = false;
  return {
    add(run) {
      kindsOfRun(run).forEach(judge);
      stoppedEarly ||= hasUnfinishedSteps(run);
    },
    result(groups, isComplete, unmet = []) {
      // An unmet assertion counts only if the policy mentions it, in `--fail-on` or in `--known`.
      const unreached = [...new Set(unmet.map(goalFingerprint))]
        .map((fingerprint) => ({ fingerprint, summary: '' }))
        .filter((kind) => fails(kind, policy) || linesFor(kind, policy).length > 0);
      unreached.forEach(judge);
      const seen = [...groups, ...unreached].map(({ fingerprint }) => fingerprint);
      return {
        passed: isComplete && !stoppedEarly && failing.size === 0,
        ...(stoppedEarly && { stoppedEarly }),
        failing: seen.filter((each) => failing.has(each)),
        known: seen.filter((each) => !unlisted.has(each)),
        allowed: seen.filter((each) => unlisted.has(each) && !failing.has(each)),
        gone: displayLines(policy.known.filter((line) => !used.has(line))),
        ...(inexact.size > 0 && {
          inexact: displayLines(policy.known.filter((line) => inexact.has(line))),
        }),
      };
    },
  };
}

/** Moves the groups that fail the gate to the front, where a list that is cut short keeps them. */
export function failingFirst(
  groups: readonly FailureGroup[],
  gate: GateResult | undefined,
): FailureGroup[] {
  const failing = new Set(gate?.failing);
  const rank = ({ fingerprint }: FailureGroup): number => (failing.has(fingerprint) ? 0 : 1);
  return groups.toSorted((a, b) => rank(a) - rank(b));
}

/**
 * The text to show for a line of `--known`, normally without its comment. For a log pattern it is
 * the whole line (the last reading), because what looks like a comment may be part of the logged
 * message.
 */
const displayLine = ({ fingerprint, readings }: KnownLine): string =>
  fingerprint.includes(' log-pattern') ? readings.at(-1)! : fingerprint;

/**
 * Formats the result with one fingerprint on each line, ready to be copied into a `--known` file.
 */
export function gateLines(gate: GateResult): string[] {
  const part = (title: string, all: readonly string[] = []): string[] =>
    all.length === 0 ? [] : [`  ${title}:`, ...all.map((each) => `    ${each}`)];
  const unfinished = gate.stoppedEarly
    ? ': not all steps of the sweep ran; select them with --option sweep.only'
    : ': not all runs finished';
  const mayNarrow = gate.inexact?.some(
    (line) =>
      /^\w+ (explore|effects) /.test(line) ||
      gate.known.some((fingerprint) => hasCause({ fingerprint })),
  );
  const why = gate.failing.length === 0 ? unfinished : '';
  return [
    gate.passed ? 'gate passed' : `gate failed${why}`,
    ...part(
      'new',
      gate.failing.filter((each) => !isErrorFingerprint(each)),
    ),
    ...part('errors, which always fail', gate.failing.filter(isErrorFingerprint)),
    ...part('known', gate.known),
    ...part('too wide or outdated, replace with the known fingerprints above', gate.inexact),
    ...(mayNarrow
      ? [
          '  such broad lines also suppress new bugs of other requests or faults; npx dsp known narrows them',
        ]
      : []),
    ...part('allowed by --fail-on', gate.allowed),
    ...part('known, but gone from these runs', gate.gone),
    ...(gate.gone.some(namesNoRequest)
      ? ['  remove those that name no request: they are broad, and would suppress a new bug']
      : []),
  ];
}

/** The titles of these types are tables or columns, which many requests may damage. */
const namesNoRequest = (fingerprint: string): boolean =>
  /^invalid explore (lost|stuck|reverted|wrong|duplicate|applied|acknowledged|both)-/.test(
    fingerprint,
  ) && !hasScope({ fingerprint });
