/**
 * Judges a trial of `dsp explore`: one execution of a subject (a request or a pair) with an
 * injected failure or a race. The standard is the subject's references, the undisturbed runs of the
 * same requests. Runs are compared by their facts (inserted rows, deleted rows and updated cells),
 * of which the `essential` ones are those that are not bookkeeping.
 *
 * The oracle picks the references that fit the trial's replies, and finds the nearest of them. The
 * rules in the `*-rules.ts` files then classify what differs. Strict equality fails every real
 * application, so a difference is a violation only if an effect was lost or doubled, and otherwise
 * has a caveat. The exploration and its checker both use this class.
 */
import type { ExploreDetails } from '../../src/core/findings/explore.ts';
import type {
  Disturbance,
  Observation,
  References,
  Subject,
  Trial,
} from '../../src/core/model/explore.ts';
import {
  ReferenceBaseline,
  differingFacts,
  factsAt,
  hasSameRows,
  ignoreLineOf,
  type MaskedObservation,
  statusesOf,
  varies,
} from './baseline.ts';
import { circumstanceOf } from './circumstance.ts';
import {
  findBrokenChecks,
  findIncidentalChange,
  findOutage,
  findRepeatedCalls,
  findWrongReads,
} from './common-rules.ts';
import { comparisonTable, describeEffect } from './comparison.ts';
import { digestReferences, digestTrial, type TrialRows } from './digests.ts';
import { essential, type RowFact } from './facts.ts';
import { judgeFailure } from './failure-rules.ts';
import { findLastingError, findRaceError } from './error-rules.ts';
import { withoutDeferredEffects } from './job-race-rules.ts';
import { findTornReads, judgeRace } from './race-rules.ts';
import { byHarm, type TrialEvidence, type Ruling, ruling } from './ruling.ts';
import { hasUnfinishedRows, isIn, isReadByTimer, pendingCaveat } from './pending-work.ts';
import { harmless } from '../intent/caveats.ts';
import { scopeOf } from '../intent/damage.ts';
import type { Intents } from '../intent/intents.ts';

export interface TrialDifference
  extends Ruling, Pick<ExploreDetails, 'effect' | 'comparison' | 'ignoreLine'> {
  /** Identifies the bug. It is the same across trials, restarts and runs. */
  readonly key: string;
  /** See `Finding.scope`. */
  readonly scope?: string;
}

export class Oracle {
  /** Why the references cannot be used, with the `ignore` line if one would help. */
  readonly instability: string | undefined;
  /** The references are unstable only in their rows, so more repetitions may explain that. */
  readonly needsMoreRepetitions: boolean;
  /** The user's checks, such as invariants and assertions, that fail even in a serial run. */
  readonly serialViolations: readonly TrialDifference[];
  /** The reads, checks and columns that are too unstable to be compared. */
  readonly leftOut: ReferenceBaseline['leftOut'];
  /** With all their rows. The baseline has only digests of large changes. */
  readonly #references: References;
  readonly #baseline: ReferenceBaseline;
  /** All checks that fail in a serial run, including those that are only warnings. */
  readonly #brokenSerially: readonly TrialDifference[];

  constructor(subject: Subject, references: References) {
    const baseline = new ReferenceBaseline(subject, digestReferences(references));
    this.#references = references;
    this.#baseline = baseline;
    this.instability = baseline.instability;
    this.needsMoreRepetitions = baseline.needsMoreRepetitions;
    this.leftOut = baseline.leftOut;
    this.#brokenSerially = baseline.expected.flatMap((run) => {
      const isFinal = (!references.isOpenEnded || run.isFinished === true) && !run.isUnsettled;
      const pending = isFinal ? undefined : harmless('background work may still correct that');
      return findBrokenChecks(baseline, run, `in a serial run of ${subject.id}`, pending).map(
        (found) =>
          Object.assign(withKey(found), {
            effect: '',
            comparison: comparisonTable(baseline, run, 'serial run', []),
          }),
      );
    });
    this.serialViolations = this.instability
      ? []
      : distinct(this.#brokenSerially).filter(({ grade }) => grade === 'violation');
  }

  get intents(): Intents {
    return this.#baseline.intents;
  }

  /** The reading actions whose results show the effect of the requests. */
  get affectedReads(): string[] {
    const { nothing, alone, leftOut } = this.#baseline;
    return Object.keys(nothing.reads).filter(
      (name) =>
        !leftOut.reads.includes(name) && varies([nothing, ...alone], ({ reads }) => reads[name]),
    );
  }

  /** Whether both oracles mask and leave out the same things. */
  expectsSameAs(other: Oracle): boolean {
    return !varies([this.#baseline, other.#baseline], ({ expected, leftOut, instability }) => [
      expected.map(({ facts, reads }) => [facts.map(({ text }) => text), reads]),
      leftOut,
      instability,
    ]);
  }

  /** Whether an undisturbed run, of one request or of a pair in order, ended like its reference. */
  matches(observed: Observation): boolean {
    const [baseline, digest] = this.#digest<TrialRows>({ observed });
    const { alone, serial } = baseline;
    const reference = (alone.length === 1 ? alone : serial)[0]!;
    const run = baseline.mask(digest.observed);
    // Bookkeeping may depend on the clock, like a session that is extended once a minute.
    return (
      statusesOf(run) === statusesOf(reference) &&
      essential(differingFacts(run, reference)).length === 0
    );
  }

  /** Whether the trial differs only in its queues and in numbers of rows, where no mask helps. */
  differsOnlyInCounts(trial: Trial): boolean {
    const [baseline, digest] = this.#digest(trial);
    const { run, allowed, changed } = this.#evidenceOf(digest, baseline);
    return essential(changed)
      .filter((fact) => !isIn(this.#baseline, 'queues', fact))
      .every(
        (fact) =>
          fact.kind === 'insert' && factsAt(run, fact).length !== factsAt(allowed[0]!, fact).length,
      );
  }

  /** Whether a failed request has left rows. Even optional ones may keep its retry from working. */
  dependsOnRetry(trial: Trial): boolean {
    const { disturbance, observed } = trial;
    if (disturbance.kind === 'race' || observed.replies[0]?.outcome === 'accepted') return false;
    const [baseline, digest] = this.#digest(trial);
    return essential(this.#evidenceOf(digest, baseline).changed).length > 0;
  }

  /** Returns all differences, so that a known one cannot hide another. The worst is first. */
  judge(trial: Trial): TrialDifference[] {
    const [baseline, digest] = this.#digest(trial);
    const evidence = this.#evidenceOf(digest, baseline);
    const { run, allowed, changed } = evidence;
    const { disturbance } = trial;
    let rulings = this.#rulingsOn(evidence, trial.unrecovered);
    if (disturbance.kind === 'race' && disturbance.stallsJob) {
      const usual =
        digest.deferred && this.#evidenceOf({ disturbance, observed: digest.deferred }, baseline);
      const deferred = usual && { run: usual.run, rulings: this.#rulingsOn(usual) };
      rulings = withoutDeferredEffects({ run, rulings }, deferred);
    }
    const heading = headings[disturbance.kind] ?? 'after the failure';
    const keyed = rulings.toSorted(byHarm).map((each) => withKey(each, scopeIn(evidence, each)));
    return distinct(keyed).map((found) => {
      const reportedFacts = [...factsNamedBy(found, changed), ...changed];
      return Object.assign(found, {
        effect: describeEffect(run, allowed[0]!, reportedFacts),
        comparison: comparisonTable(baseline, run, heading, reportedFacts),
        ...(mayBeIgnored(found, changed) && { ignoreLine: ignoreLineOf(changed) }),
      });
    });
  }

  /** Returns the trial with digests of its large changes, and a baseline with the same samples. */
  #digest<T extends TrialRows>(trial: T): [ReferenceBaseline, T] {
    const digest = digestTrial(this.#references, trial);
    const { subject } = this.#baseline;
    return [
      digest.references ? new ReferenceBaseline(subject, digest.references) : this.#baseline,
      digest,
    ];
  }

  #rulingsOn(evidence: TrialEvidence, unrecovered?: Observation): Ruling[] {
    const isRace = evidence.disturbance.kind === 'race';
    return [
      findOutage(evidence, unrecovered),
      ...this.#findNewlyBrokenChecks(evidence, isRace),
      ...findRepeatedCalls(evidence),
      ...(isRace
        ? [
            ...judgeRace(evidence),
            ...findTornReads(evidence),
            findLastingError(evidence) ?? findRaceError(evidence),
          ]
        : judgeFailure(evidence)),
      findIncidentalChange(evidence),
      ...findWrongReads(evidence),
      findUnsettled(evidence),
    ].filter((each) => each !== undefined);
  }

  /** A check that also fails serially is reported for the serial run, and not for each trial. */
  #findNewlyBrokenChecks(evidence: TrialEvidence, isRace: boolean): Ruling[] {
    const { baseline, run, when } = evidence;
    const trialKind = isRace ? 'race' : 'failure';
    return findBrokenChecks(baseline, run, when, pendingCaveat(evidence))
      .filter(({ title }) => !this.#brokenSerially.some((each) => each.title === title))
      .map((found) => Object.assign(found, { title: `${found.title} (${trialKind})` }));
  }

  /** Finds the references to compare the trial with, and sorts them by their distance. */
  #evidenceOf(trial: Trial, baseline: ReferenceBaseline): TrialEvidence {
    const { disturbance } = trial;
    // A process that starts may write rows of its own, as when it registers itself.
    const mask = (observed: Observation): MaskedObservation => {
      if (disturbance.kind !== 'kill') return baseline.mask(observed);
      const rows = observed.rows.filter((row) => isIn(baseline, 'written', row));
      return baseline.mask({ ...observed, rows });
    };
    const run = mask(trial.observed);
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
    const accepting = baseline.serial.filter(({ replies }) =>
      replies.every((reply) => reply?.outcome === 'accepted'),
    );
    return {
      baseline,
      disturbance,
      run,
      acceptingOrders: accepting.length > 0 ? accepting : baseline.serial,
      retry: trial.again && mask(trial.again),
      allowed: ranked.map(({ reference }) => reference),
      changed: ranked[0]!.changed,
      succeeded,
      isFinal: isFinalIn(baseline, run, disturbance),
      when: circumstanceOf(baseline.subject, trial),
    };
  }
}

/** The headings of the trial's column, unless it had a failure. */
const headings: Partial<Record<Disturbance['kind'], string>> = {
  race: 'race',
  stall: 'race',
  kill: 'after the kill',
  duplicate: 'delivered twice',
  reorder: 'other order',
};

/** Whether no background work can still supply a missing effect. */
function isFinalIn(
  baseline: ReferenceBaseline,
  run: MaskedObservation,
  { kind }: Disturbance,
): boolean {
  if (run.isUnsettled) return false;
  if (run.isAbandoned) return true;
  if (kind === 'kill' && isReadByTimer(baseline, run)) return false;
  // `explore.settled` was written for jobs, and need not cover the recovery from a crash.
  if (kind !== 'kill' && !baseline.references.isOpenEnded) return true;
  return run.isFinished === true && !hasUnfinishedRows(baseline, run);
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

/** Ignoring the table of a violation would hide the bug, and all later ones in that table. */
const mayBeIgnored = ({ type, grade }: Ruling, changed: readonly RowFact[]): boolean =>
  changed.length > 0 &&
  (type === 'incidental-change' || (type === 'not-serializable' && grade === 'undecided'));

function findUnsettled({ baseline, run, when }: TrialEvidence): Ruling | undefined {
  if (!run.isUnsettled) return undefined;
  const summary = `explore.settled did not become true ${when}`;
  return ruling('unsettled', baseline.subject.id, summary);
}

/**
 * The facts that a ruling is about, which come first in the report. A ruling about a table or a
 * column has its name as the title, such as `products.stock`. Other titles name a request or check.
 */
const factsNamedBy = ({ title }: Ruling, facts: readonly RowFact[]): RowFact[] =>
  facts.filter(({ name, table }) => name === title || table === title);

const distinct = <T extends { readonly key: string }>(all: readonly T[]): T[] =>
  Array.from(Map.groupBy(all, ({ key }) => key).values(), ([first]) => first!);

const withKey = (
  found: Ruling,
  scope?: string,
): Ruling & Pick<TrialDifference, 'key' | 'scope'> => ({
  ...found,
  ...(scope !== undefined && { scope }),
  key: `${found.grade} ${found.type} ${found.title} ${scope ?? ''}`.trimEnd(),
});

/** Undefined if the title names the request, and there is no damage to add. */
function scopeIn(
  { baseline: { subject, predatesIntents }, succeeded }: TrialEvidence,
  { title, damage, guilty }: Ruling,
): string | undefined {
  // An older recording has confirmed each bug for only one of its subjects.
  if (predatesIntents) return undefined;
  const ids = subject.requests.map(({ id }) => id);
  if (damage === undefined && [subject.id, ...ids].includes(title)) return undefined;
  const isAcknowledged = !succeeded.includes(false);
  return scopeOf(guilty?.map((actor) => ids[actor]!) ?? ids, { ...damage, isAcknowledged });
}

/** Orders two lists of differences: fewer essential ones first, and then fewer in total. */
const byDistance = (a: readonly RowFact[], b: readonly RowFact[]): number =>
  essential(a).length - essential(b).length || a.length - b.length;
