/**
 * Judges a trial of `dsp explore`: one execution of a subject (a request or a pair) with an
 * injected failure or a race. The standard is the subject's references, the undisturbed runs of the
 * same requests. Runs are compared by their facts (inserted rows, deleted rows and updated cells),
 * of which the `essential` ones are those that are not bookkeeping.
 *
 * The oracle picks the references that fit the trial's replies, and finds the nearest of them. The
 * rules in the `*-rules.ts` files then classify what differs. Strict equality fails every real
 * application, so a difference is a violation only if it has the shape of a known kind of bug, and
 * a warning otherwise. The exploration and its checker both use this class.
 */
import type { ExploreDetails } from '../../src/core/findings/explore.ts';
import type { Observation, References, Subject, Trial } from '../../src/core/model/explore.ts';
import { shortened } from '../../src/core/text/visible-text.ts';
import { accessOf } from '../../src/core/wire/access.ts';
import {
  ReferenceBaseline,
  differingFacts,
  hasSameRows,
  ignoreLineOf,
  type MaskedObservation,
  statusesOf,
} from './baseline.ts';
import {
  findBrokenChecks,
  judgeIncidentalChange,
  findOutage,
  findRepeatedCalls,
  findWrongReads,
} from './common-rules.ts';
import { comparisonTable, describeEffect } from './comparison.ts';
import { essential, type RowFact } from './facts.ts';
import { judgeFailure } from './failure-rules.ts';
import { findBothAccepted, judgeRace, findRaceError } from './race-rules.ts';
import { type TrialEvidence, type Ruling, ruling } from './ruling.ts';

export interface TrialDifference
  extends Ruling, Pick<ExploreDetails, 'effect' | 'comparison' | 'ignoreLine'> {
  /** Identifies the bug. It is the same across trials, restarts and runs. */
  readonly key: string;
}

export class Oracle {
  /** Why the references cannot be used, with the `ignore` line if one would help. */
  readonly instability: string | undefined;
  /**
   * A check of the user's, such as an invariant or an assertion, that fails even in a serial run.
   */
  readonly serialViolation: TrialDifference | undefined;
  /** The reads and checks that are too unstable to be compared. */
  readonly leftOut: ReferenceBaseline['leftOut'];
  readonly #baseline: ReferenceBaseline;
  /** All checks that fail in a serial run, including those that are only warnings. */
  readonly #brokenSerially: readonly TrialDifference[];

  constructor(subject: Subject, references: References) {
    const baseline = new ReferenceBaseline(subject, references);
    this.#baseline = baseline;
    this.instability = baseline.instability;
    this.leftOut = baseline.leftOut;
    this.#brokenSerially = baseline.expected.flatMap((run) => {
      const isFinal = !references.isOpenEnded && !run.isUnsettled;
      return findBrokenChecks(baseline, run, `in a serial run of ${subject.id}`, isFinal).map(
        (found) =>
          Object.assign(withKey(found), {
            effect: '',
            comparison: comparisonTable(baseline, run, 'serial run', []),
          }),
      );
    });
    this.serialViolation = this.instability
      ? undefined
      : this.#brokenSerially.find(({ grade }) => grade === 'violation');
  }

  /** Whether an undisturbed run, of one request or of a pair in order, ended like its reference. */
  matches(observed: Observation): boolean {
    const { alone, serial } = this.#baseline;
    const reference = (alone.length === 1 ? alone : serial)[0]!;
    const run = this.#baseline.mask(observed);
    // Bookkeeping may depend on the clock, like a session that is extended once a minute.
    return (
      statusesOf(run) === statusesOf(reference) &&
      essential(differingFacts(run, reference)).length === 0
    );
  }

  /** Returns the most severe difference. Among equals, the rule that is listed first wins. */
  judge(trial: Trial): TrialDifference | undefined {
    const evidence = this.#evidenceOf(trial);
    const { baseline, run, allowed, changed } = evidence;
    const isRace = trial.disturbance.kind === 'race';
    const replyRuling = isRace ? findBothAccepted(evidence) : undefined;
    const rowRuling = judgeRows(evidence, isRace);
    const rulings = [
      findOutage(evidence, trial.unrecovered),
      ...this.#findNewlyBrokenChecks(evidence, isRace),
      ...findRepeatedCalls(evidence),
      replyRuling,
      rowRuling,
      ...findWrongReads(evidence),
      isRace ? findRaceError(evidence) : undefined,
      findUnsettled(evidence),
    ];
    const [worst] = grades.flatMap((grade) => rulings.filter((each) => each?.grade === grade));
    if (worst === undefined) return undefined;
    const reportedFacts = [...factsNamedBy(worst, changed), ...changed];
    // Suggest an `explore.ignore` line only for a ruling that rests on differing rows. For a
    // request that was refused but applied, that line would hide its whole effect.
    const isAboutRows =
      changed.length > 0 &&
      worst.type !== 'refused-but-applied' &&
      (worst === rowRuling || worst === replyRuling);
    return {
      ...withKey(worst),
      effect: describeEffect(run, allowed[0]!, reportedFacts),
      comparison: comparisonTable(
        baseline,
        run,
        isRace ? 'race' : 'after the failure',
        reportedFacts,
      ),
      ...(isAboutRows && { ignoreLine: ignoreLineOf(changed) }),
    };
  }

  /** A check that also fails serially is reported for the serial run, and not for each trial. */
  #findNewlyBrokenChecks(
    { baseline, run, when, isFinal }: TrialEvidence,
    isRace: boolean,
  ): Ruling[] {
    const trialKind = isRace ? 'race' : 'failure';
    return findBrokenChecks(baseline, run, when, isFinal)
      .filter(({ title }) => !this.#brokenSerially.some((each) => each.title === title))
      .map(({ grade, type, title, summary }) =>
        ruling(grade, type, `${title} (${trialKind})`, summary),
      );
  }

  /** Finds the references to compare the trial with, and sorts them by their distance. */
  #evidenceOf(trial: Trial): TrialEvidence {
    const baseline = this.#baseline;
    const run = baseline.mask(trial.observed);
    // By actor, the index of a request: whether it was accepted, with a status that it also gets
    // undisturbed.
    const succeeded = run.replies.map(
      (reply, actor) =>
        reply?.outcome === 'accepted' &&
        baseline.expected.some(({ replies }) => replies[actor]?.status === reply.status),
    );
    const ranked = allowedReferences(baseline, run, succeeded)
      .map((reference) => ({ reference, changed: differingFacts(run, reference) }))
      .toSorted((a, b) => byDistance(a.changed, b.changed));
    return {
      baseline,
      run,
      retry: trial.again && baseline.mask(trial.again),
      allowed: ranked.map(({ reference }) => reference),
      changed: ranked[0]!.changed,
      succeeded,
      isFinal: !baseline.references.isOpenEnded && !run.isUnsettled,
      when: circumstanceOf(baseline.subject, trial),
    };
  }
}

/** The references whose rows the trial may end with, given its replies. There is at least one. */
function allowedReferences(
  baseline: ReferenceBaseline,
  run: MaskedObservation,
  succeeded: readonly boolean[],
): readonly MaskedObservation[] {
  const fitsReplies = (reference: MaskedObservation): boolean =>
    run.replies.every((reply, actor) => {
      const isAcceptedInReference = reference.replies[actor]?.outcome === 'accepted';
      if (succeeded[actor]) return isAcceptedInReference;
      if (reply?.outcome === 'refused') return !isAcceptedInReference;
      // After any other reply, such as an error, the request may have taken effect or not.
      return true;
    });
  const fitting = [...baseline.expected, baseline.nothing].filter(fitsReplies);
  // No undisturbed run gives these replies, so the rows are compared with the serial runs.
  if (fitting.length === 0) return baseline.serial;
  const haveBothSucceeded = succeeded.length > 1 && succeeded.every(Boolean);
  if (!haveBothSucceeded) return fitting;
  // A serial order with other replies may still explain the rows: two racing deletes may both get
  // 204, and an update of a row that is being deleted may get 200.
  return [...fitting, ...baseline.serial.filter((order) => hasSameRows(run, order))];
}

/** Classifies the difference between the trial's rows and the nearest reference, if any. */
function judgeRows(evidence: TrialEvidence, isRace: boolean): Ruling | undefined {
  if (evidence.changed.length === 0) return undefined;
  if (essential(evidence.changed).length === 0) return judgeIncidentalChange(evidence);
  return isRace ? judgeRace(evidence) : judgeFailure(evidence);
}

function findUnsettled({ baseline, run, when }: TrialEvidence): Ruling | undefined {
  if (!run.isUnsettled) return undefined;
  const summary = `explore.settled did not come true ${when}`;
  return ruling('warning', 'unsettled', baseline.subject.id, summary);
}

/**
 * The facts that a ruling is about, which come first in the report. A ruling about a table or a
 * column has its name as the title, such as `products.stock`. Other titles name a request or check.
 */
const factsNamedBy = ({ title }: Ruling, facts: readonly RowFact[]): RowFact[] =>
  facts.filter(({ name }) => name === title);

/** The most severe grade is first. */
const grades = ['violation', 'warning', 'note'] as const;

const withKey = (found: Ruling): Ruling & { key: string } => ({
  ...found,
  key: `${found.grade} ${found.type} ${found.title}`,
});

/** Orders two lists of differences: fewer essential ones first, and then fewer in total. */
const byDistance = (a: readonly RowFact[], b: readonly RowFact[]): number =>
  essential(a).length - essential(b).length || a.length - b.length;

/**
 * Describes the disturbance for the end of a summary: `when buy races restock`, or `after a lost
 * reply to COMMIT`.
 */
function circumstanceOf({ requests }: Subject, { disturbance, observed }: Trial): string {
  if (disturbance.kind === 'race') return `when ${requests.map(({ id }) => id).join(' races ')}`;
  const { protocol, text } =
    observed.statements.find(({ id }) => id === disturbance.statement) ?? {};
  let statement = 'a statement';
  if (text !== undefined) {
    const { writes, reads } = accessOf(protocol, text);
    // The statement's first word, after any leading comment.
    const verb = /\w+/.exec(text.replace(/^\s*\/\*.*?\*\//s, ''))?.[0].toUpperCase() ?? '';
    statement = shortened(`${verb} ${writes[0] ?? reads[0] ?? ''}`.trim(), 40);
  }
  if (disturbance.kind === 'error')
    return `after error ${disturbance.error?.split(' ')[0]} at ${statement}`;
  return `after ${disturbance.kind === 'cut' ? 'a connection reset at' : 'a lost reply to'} ${statement}`;
}
