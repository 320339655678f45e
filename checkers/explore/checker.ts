/**
 * The checker of `dsp explore`. It turns the marks (history entries) that the exploration in
 * `src/explore` recorded into findings and a verdict.
 *
 * A subject is one request or a pair. A trial runs it with an injected failure or a race, and the
 * oracle compares the result with the subject's references, its undisturbed runs. The checker
 * judges each recorded trial again. A difference becomes a finding only if a repetition confirmed
 * it; for a violation, that must follow a restart of the service. Each bug is reported once,
 * however many trials showed it. Whatever could not be tested makes the verdict `unknown`.
 */
import { describeCoverage, type ExploreDetails, plural } from '../../src/core/findings/explore.ts';
import { unfinishedNote } from '../../src/core/findings/unfinished-check.ts';
import {
  type CheckResult,
  combine,
  type Finding,
  invalid,
  unknown,
  type UnknownReason,
} from '../../src/core/findings/verdict.ts';
import type { ExploreMarks, Subject } from '../../src/core/model/explore.ts';
import type { NamedChecker } from '../spec.ts';
import { livenessTypes } from './common-rules.ts';
import { type ExploreMark, exploreMarksIn } from './marks.ts';
import { json } from './masks.ts';
import { type TrialDifference, Oracle } from './oracle.ts';
import { hasPlaceholder } from '../../src/core/redaction/placeholder.ts';

export const explore: NamedChecker = {
  name: 'explore',
  description: 'each race ends like a serial order, and each failure with all or nothing',
  spec: { checker: 'explore' },
  check({ history }) {
    const review = new ExplorationReview();
    for (const mark of exploreMarksIn(history)) review.add(mark);
    return review.result();
  },
};

/** One trial, or one serial run, that showed a difference. */
interface Occurrence {
  readonly difference: TrialDifference;
  readonly subject: Subject;
  /** The index of its mark in the history. */
  readonly index: number;
  /** Identifies the trial, and is equal for its repetitions. Absent for a serial run. */
  readonly trial?: string;
  readonly isConfirmed: boolean;
}

const isViolation = ({ difference }: Occurrence): boolean => difference.grade === 'violation';

/** How many subjects with unfinished trials a note names. */
const listedMax = 6;
const unprovenMessage = 'a violation was suspected, but the recorded trials do not confirm it';

/** Collects the marks in the order of the history, and then computes the result. */
class ExplorationReview {
  readonly #occurrences: Occurrence[] = [];
  /** The reasons for an `unknown` verdict. */
  readonly #inconclusive = new Map<string, { reason: UnknownReason; note: Finding }>();
  /** Notes about reads, checks and tables that were not compared. */
  readonly #omissions = new Map<string, Finding>();
  /**
   * The subject marks that follow a restart for which no violation has been confirmed. A restart
   * means that the exploration suspected a bug. Redaction may have hidden the values that it saw
   * from this checker, so such a subject must not pass.
   */
  readonly #unexplainedRestarts = new Set<{ readonly subject: Subject }>();
  /** The latest `explore-subject` mark. The trials that follow are compared with its references. */
  #current: (ExploreMarks['explore-subject'] & { oracle: Oracle }) | undefined;
  #end: ExploreMarks['explore-ended'] | undefined;

  add(mark: ExploreMark): void {
    if (mark.f === 'explore-subject') this.#startSubject(mark.value, mark.index);
    else if (mark.f === 'explore-trial') this.#judgeTrial(mark.value, mark.index);
    else if (mark.f === 'explore-ended') this.#end = mark.value;
    else if (mark.f === 'damaged') this.#markDamaged();
    else this.#markInconclusive('undecided', mark.value.type, mark.value.why, mark.value.subject);
  }

  result(): CheckResult {
    const found = this.#findings();
    this.#checkEnd();
    const violations = found.filter(({ kind }) => kind !== 'note');
    const inconclusive = [...this.#inconclusive.values()];
    const byReason = Map.groupBy(inconclusive, ({ reason }) => reason);
    const verdict = combine([
      ...found.flatMap(({ kind }) => (kind === 'note' ? [] : [invalid(kind)])),
      ...byReason.keys().map(unknown),
    ]);
    const headline =
      verdict.verdict === 'unknown' ? byReason.get(verdict.reason)![0]!.note : violations[0];
    const unfinished = Array.from(byReason, ([reason, [first]]) =>
      unfinishedNote(reason, first!.note.summary),
    );
    return {
      checker: 'explore',
      verdict,
      summary: headline?.summary ?? describeCoverage(this.#end!.coverage, this.#end!.seconds),
      findings: [
        ...found,
        ...inconclusive.map((each) => each.note),
        ...this.#omissions.values(),
        ...(violations.length > 0 ? unfinished : []),
      ],
    };
  }

  /** Switches to a new set of references, and records what they show without any trial. */
  #startSubject(mark: ExploreMarks['explore-subject'], index: number): void {
    const { subject, references, isRestarted } = mark;
    const oracle = new Oracle(subject, references);
    this.#current = { ...mark, oracle };
    const { serialViolation: difference, leftOut } = oracle;
    if (difference)
      this.#occurrences.push({ difference, subject, index, isConfirmed: isRestarted });
    else if (isRestarted) this.#unexplainedRestarts.add(this.#current);
    for (const name of leftOut.reads) {
      const summary = `the read ${name} was not compared: it depends on state that is not restored`;
      this.#omissions.set(summary, note('read-left-out', name, summary));
    }
    for (const name of leftOut.checks) {
      const summary = `${name} was not checked: it fails without any request, or depends on state that is not restored`;
      this.#omissions.set(summary, { ...note('check-left-out', name, summary), warning: true });
    }
  }

  /** Records the trial's difference from the current references, if it has one. */
  #judgeTrial(mark: ExploreMarks['explore-trial'], index: number): void {
    const requestCount = mark.disturbance.kind === 'race' ? 2 : 1;
    if (
      this.#current?.subject.requests.length !== requestCount ||
      mark.observed.replies.length !== requestCount
    )
      return this.#markDamaged();
    const { subject, oracle, isRestarted } = this.#current;
    if (oracle.instability)
      return this.#markInconclusive('undecided', 'unstable', oracle.instability, subject.id);
    const trial = json([subject.id, mark.disturbance]);

    let difference = oracle.judge(mark);
    if (difference === undefined || difference.grade === 'note') return;
    // Redacted values can hide a violation, so the grade from before the redaction decides.
    if (mark.isViolation === true && hasPlaceholder(json(difference.comparison)))
      difference = { ...difference, grade: 'violation' };
    const isConfirmed = mark.isRepetition && (isRestarted || difference.grade === 'warning');
    this.#occurrences.push({ difference, subject, index, trial, isConfirmed });
    // A crash needs a restart even where it is only a warning.
    if (isConfirmed && (difference.grade === 'violation' || difference.type === 'crash'))
      this.#unexplainedRestarts.delete(this.#current);
  }

  /**
   * One finding for each confirmed bug. An unconfirmed violation makes its subject inconclusive.
   */
  #findings(): Finding[] {
    const bugs = Map.groupBy(
      this.#occurrences,
      ({ difference }) => `${difference.type} ${difference.title}`,
    );
    // The trials with a confirmed violation. After a restart the same trial may break another rule,
    // so its first violation is not reported as unconfirmed.
    const provenTrials = new Set(
      this.#occurrences
        .filter((each) => each.isConfirmed && isViolation(each))
        .map(({ trial }) => trial),
    );
    const findings = [...bugs.values()].flatMap((occurrences) => {
      const violations = occurrences.filter(isViolation);
      // The occurrence to report: a confirmed one, and a violation if possible.
      const proof = [...violations, ...occurrences].find(({ isConfirmed }) => isConfirmed);
      const suspect = violations.find(
        ({ trial }) => trial === undefined || !provenTrials.has(trial),
      );
      if (suspect && proof?.difference.grade !== 'violation') {
        const why = `not confirmed on restarted instances: ${suspect.difference.summary}`;
        this.#markInconclusive('undecided', 'not-repeated', why, suspect.subject.id);
      }
      return proof ? [findingOf(proof, occurrences)] : [];
    });
    return ['safety', 'liveness', 'note'].flatMap((kind) =>
      findings.filter((each) => each.kind === kind),
    );
  }

  /** Checks that the exploration finished, wrote something, and ran all of its trials. */
  #checkEnd(): void {
    for (const { subject } of this.#unexplainedRestarts)
      this.#markInconclusive('undecided', 'not-repeated', unprovenMessage, subject.id);
    if (this.#end === undefined)
      return this.#markInconclusive(
        this.#inconclusive.size > 0 ? 'undecided' : 'torn',
        'no-end',
        'the exploration did not finish',
      );
    const { coverage, hasWritten, restless: backgroundWrites } = this.#end;
    // An inconclusive subject may be the reason why nothing was written.
    if (!hasWritten && this.#inconclusive.size === 0)
      this.#markInconclusive(
        'vacuous',
        'nothing-written',
        'no request wrote anything, so there was nothing to explore',
      );
    const unfinished = coverage.filter(({ tried, planned }) => tried < planned);
    const listed = unfinished.map(
      ({ subject, tried, planned }) => `${plural(planned - tried, 'trial')} of ${subject}`,
    );
    if (unfinished.length > listedMax)
      listed.splice(listedMax, Infinity, `and those of ${unfinished.length - listedMax} more`);
    // Unfinished trials count as an exhausted time budget, unless an interruption or an abandoned
    // subject explains them. That cause then makes the better headline.
    const givenUp = new Set(this.#inconclusive.values().map((each) => each.note.title));
    const isInterrupted = this.#inconclusive
      .values()
      .some((each) => each.note.type === 'interrupted');
    const isExplained = isInterrupted || unfinished.every(({ subject }) => givenUp.has(subject));
    const reason = isExplained ? 'undecided' : 'budget';
    if (unfinished.length > 0)
      this.#markInconclusive(reason, 'trials-left', `left to try: ${listed.join(', ')}`);
    const summary = `not compared, because they change while the service is idle: ${backgroundWrites.join(', ')}`;
    if (backgroundWrites.length > 0)
      this.#omissions.set(summary, note('tables-left-out', '', summary));
  }

  /** Drops the references too, because the damaged mark may have started another subject. */
  #markDamaged(): void {
    this.#current = undefined;
    this.#markInconclusive('torn', 'damaged-mark', 'the record of the exploration is damaged');
  }

  #markInconclusive(reason: UnknownReason, type: string, why: string, subject = ''): void {
    const key = `${type} ${subject || why}`;
    const summary = why.includes(subject) ? why : `${subject}: ${why}`;
    if (!this.#inconclusive.has(key))
      this.#inconclusive.set(key, { reason, note: note(type, subject, summary) });
  }
}

function note(type: string, title: string, summary: string): Finding {
  return { type, title, kind: 'note', summary, entries: [] };
}

/** Builds the finding from the occurrence that confirms it, and counts the others. */
function findingOf(
  { difference, subject, index, trial }: Occurrence,
  all: readonly Occurrence[],
): Finding {
  const { grade, type, title, summary, key: _key, ...shown } = difference;
  const details: ExploreDetails = {
    ...shown,
    subject,
    alsoIn: [...new Set(all.map((each) => each.subject.id))].filter((id) => id !== subject.id),
    trials: new Set(all.flatMap((each) => each.trial ?? [])).size,
    ...(trial !== undefined && { trialIndex: index }),
  };
  const finding = { type, title, summary, entries: [index], details };
  return grade === 'violation'
    ? { ...finding, kind: livenessTypes.includes(type) ? 'liveness' : 'safety' }
    : { ...finding, kind: 'note', warning: true };
}
