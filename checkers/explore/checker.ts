/** explore: judges the recorded trials of `dsp explore`, and reports each bug once. */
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
import { type Difference, Oracle } from './oracle.ts';
import { hasPlaceholder } from '../../src/core/redaction/placeholder.ts';

export const explore: NamedChecker = {
  name: 'explore',
  description: 'each race ends like a serial order, and each failure with all or nothing',
  spec: { checker: 'explore' },
  check({ history }) {
    const review = new Review();
    for (const mark of exploreMarksIn(history)) review.add(mark);
    return review.result();
  },
};

interface Sighting {
  readonly difference: Difference;
  readonly subject: Subject;
  readonly index: number;
  /** Equal for the repetitions of a trial. Absent for a serial run. */
  readonly trial?: string;
  readonly isConfirmed: boolean;
}

const isViolation = ({ difference }: Sighting): boolean => difference.grade === 'violation';

const listedMax = 6;
const unproven = 'a violation was suspected, but the recorded trials do not confirm it';

class Review {
  readonly #sightings: Sighting[] = [];

  readonly #doubts = new Map<string, { reason: UnknownReason; note: Finding }>();
  readonly #omissions = new Map<string, Finding>();
  /** Restarts that no violation explains: redaction may have hidden what the exploration saw. */
  readonly #restarts = new Set<{ readonly subject: Subject }>();
  #opening: (ExploreMarks['explore-subject'] & { oracle: Oracle }) | undefined;
  #end: ExploreMarks['explore-ended'] | undefined;

  add(mark: ExploreMark): void {
    if (mark.f === 'explore-subject') this.#open(mark.value, mark.index);
    else if (mark.f === 'explore-trial') this.#judge(mark.value, mark.index);
    else if (mark.f === 'explore-ended') this.#end = mark.value;
    else if (mark.f === 'damaged') this.#damaged();
    else this.#doubt('undecided', mark.value.type, mark.value.why, mark.value.subject);
  }

  result(): CheckResult {
    const found = this.#findings();
    this.#checkEnd();
    const violations = found.filter(({ kind }) => kind !== 'note');
    const doubts = [...this.#doubts.values()];
    const byReason = Map.groupBy(doubts, ({ reason }) => reason);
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
        ...doubts.map((doubt) => doubt.note),
        ...this.#omissions.values(),
        ...(violations.length > 0 ? unfinished : []),
      ],
    };
  }

  #open(opening: ExploreMarks['explore-subject'], index: number): void {
    const { subject, references, isRestarted } = opening;
    const oracle = new Oracle(subject, references);
    this.#opening = { ...opening, oracle };
    const { serialViolation: difference, leftOut } = oracle;
    if (difference) this.#sightings.push({ difference, subject, index, isConfirmed: isRestarted });
    else if (isRestarted) this.#restarts.add(this.#opening);
    for (const name of leftOut.reads) {
      const summary = `the read ${name} was not compared: it depends on state that is not restored`;
      this.#omissions.set(summary, note('read-left-out', name, summary));
    }
    for (const name of leftOut.checks) {
      const summary = `${name} was not checked: it fails without any request, or depends on state that is not restored`;
      this.#omissions.set(summary, { ...note('check-left-out', name, summary), warning: true });
    }
  }

  #judge(mark: ExploreMarks['explore-trial'], index: number): void {
    const actors = mark.disturbance.kind === 'race' ? 2 : 1;
    if (
      this.#opening?.subject.requests.length !== actors ||
      mark.observed.replies.length !== actors
    )
      return this.#damaged();
    const { subject, oracle, isRestarted } = this.#opening;
    if (oracle.instability)
      return this.#doubt('undecided', 'unstable', oracle.instability, subject.id);
    const trial = json([subject.id, mark.disturbance]);

    let difference = oracle.judge(mark);
    if (difference === undefined || difference.grade === 'note') return;
    if (mark.isViolation === true && hasPlaceholder(json(difference.comparison)))
      difference = { ...difference, grade: 'violation' };
    const isConfirmed = mark.isRepetition && (isRestarted || difference.grade === 'warning');
    this.#sightings.push({ difference, subject, index, trial, isConfirmed });
    // A crash needs a restart even where it is only a warning.
    if (isConfirmed && (difference.grade === 'violation' || difference.type === 'crash'))
      this.#restarts.delete(this.#opening);
  }

  #findings(): Finding[] {
    const bugs = Map.groupBy(
      this.#sightings,
      ({ difference }) => `${difference.type} ${difference.title}`,
    );
    // After a restart, the same trial may break another rule.
    const proven = new Set(
      this.#sightings
        .filter((each) => each.isConfirmed && isViolation(each))
        .map(({ trial }) => trial),
    );
    const findings = [...bugs.values()].flatMap((all) => {
      const violations = all.filter(isViolation);
      const proof = [...violations, ...all].find(({ isConfirmed }) => isConfirmed);
      const suspect = violations.find(({ trial }) => trial === undefined || !proven.has(trial));
      if (suspect && proof?.difference.grade !== 'violation') {
        const why = `not confirmed on restarted instances: ${suspect.difference.summary}`;
        this.#doubt('undecided', 'not-repeated', why, suspect.subject.id);
      }
      return proof ? [findingOf(proof, all)] : [];
    });
    return ['safety', 'liveness', 'note'].flatMap((kind) =>
      findings.filter((each) => each.kind === kind),
    );
  }

  #checkEnd(): void {
    for (const { subject } of this.#restarts)
      this.#doubt('undecided', 'not-repeated', unproven, subject.id);
    if (this.#end === undefined)
      return this.#doubt(
        this.#doubts.size > 0 ? 'undecided' : 'torn',
        'no-end',
        'the exploration did not finish',
      );
    const { coverage, hasWritten, restless } = this.#end;
    // A doubt may be the reason why nothing was written.
    if (!hasWritten && this.#doubts.size === 0)
      this.#doubt(
        'vacuous',
        'nothing-written',
        'no request wrote anything, so there was nothing to explore',
      );
    const left = coverage.filter(({ tried, planned }) => tried < planned);
    const which = left.map(
      ({ subject, tried, planned }) => `${plural(planned - tried, 'trial')} of ${subject}`,
    );
    if (left.length > listedMax)
      which.splice(listedMax, Infinity, `and those of ${left.length - listedMax} more`);
    // An interruption, or the reason why a subject was given up, makes the better headline.
    const doubted = new Set(this.#doubts.values().map((doubt) => doubt.note.title));
    const isInterrupted = this.#doubts.values().some((doubt) => doubt.note.type === 'interrupted');
    const isExplained = isInterrupted || left.every(({ subject }) => doubted.has(subject));
    const reason = isExplained ? 'undecided' : 'budget';
    if (left.length > 0) this.#doubt(reason, 'trials-left', `left to try: ${which.join(', ')}`);
    const summary = `not compared, because they change while the service is idle: ${restless.join(', ')}`;
    if (restless.length > 0) this.#omissions.set(summary, note('tables-left-out', '', summary));
  }

  /** The trials that follow may belong to other references. */
  #damaged(): void {
    this.#opening = undefined;
    this.#doubt('torn', 'damaged-mark', 'the record of the exploration is damaged');
  }

  #doubt(reason: UnknownReason, type: string, why: string, subject = ''): void {
    const key = `${type} ${subject || why}`;
    const summary = why.includes(subject) ? why : `${subject}: ${why}`;
    if (!this.#doubts.has(key))
      this.#doubts.set(key, { reason, note: note(type, subject, summary) });
  }
}

function note(type: string, title: string, summary: string): Finding {
  return { type, title, kind: 'note', summary, entries: [] };
}

function findingOf(
  { difference, subject, index, trial }: Sighting,
  all: readonly Sighting[],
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
