/**
 * Labels the role of each operation in a finding's overview picture, such as "lost" or "stale", and
 * decides whether the picture shows leaders.
 */
import type { ReportFinding } from '../model.ts';
import type { MissingAppend } from '../../core/findings/isolation.ts';
import { isAbout } from '../../core/findings/story-topics.ts';

/**
 * A `wrong` operation observed the failure. A `culprit` is one whose effect was lost or repeated.
 */
export interface EvidenceRole {
  readonly kind: 'wrong' | 'culprit';
  readonly label: string;
}

const wrong = (words: string): EvidenceRole => ({ kind: 'wrong', label: ` ✕ ${words}` });
const culprit = (words: string): EvidenceRole => ({ kind: 'culprit', label: ` ← ${words}` });

/** The roles for each type of finding, in the order of the operations in its evidence. */
const rolesByType = new Map<string, readonly EvidenceRole[]>([
  ['lost-element', [wrong('missing'), culprit('lost')]],
  ['stale-read', [wrong('stale'), culprit('not seen')]],
  ['lost-value', [culprit('lost'), wrong('missing'), culprit('kept instead')]],
  ['lost-record', [culprit('lost'), wrong('missing')]],
  ['counter-too-low', [wrong('too low'), culprit('not counted once')]],
  ['counter-too-high', [wrong('too high'), culprit('counted too often')]],
  ['duplicated-element', [wrong('has it twice'), culprit('applied twice')]],
  ['duplicate-id', [culprit('the id'), wrong('the same id')]],
  ['duplicated-record', [culprit('the record'), wrong('the same record')]],
  ['replaced-value', [wrong('has the old value'), culprit('replaced it')]],
  ['timestamp-inversion', [wrong('earlier time'), culprit('later time')]],
  ['timestamp-before-cause', [wrong('earlier time'), culprit('its cause')]],
  ['wrong-snapshot', [wrong('wrong state'), culprit('wrote the right one')]],
  ['wrong-total', [wrong('wrong total')]],
  ['event-before-start', [wrong('begins too early')]],
  ['repeated-event', [wrong('has an event twice')]],
]);

/**
 * Returns an operation's role, if it has one. `rank` is its index in the finding's operations, and
 * `f` its function.
 */
export function evidenceRole(
  { type, checker }: Pick<ReportFinding, 'type' | 'checker'>,
  rank: number,
  f?: string,
): EvidenceRole | undefined {
  if (type === 'wrong-total' && f === 'transfer')
    return culprit('has the amount of the difference');
  if (checker === 'total-queue' && type === 'duplicated-element')
    return [culprit('first time'), wrong('again')][rank];
  if (checker === 'total-queue' && type === 'lost-element')
    return rank === 0 ? wrong('empty') : culprit('never dequeued');
  return rolesByType.get(type)?.[rank];
}

/** The role of a transaction in a lost or missed append. */
export function transactionRole(
  append: MissingAppend | undefined,
  invokeIndex: number,
): EvidenceRole | undefined {
  if (invokeIndex === append?.reader) return wrong('missing');
  return invokeIndex === append?.writer ? culprit(append.anomaly) : undefined;
}

/**
 * The roles of two operations that contradict each other. `blocked` is the later one, which the
 * checker blames.
 */
export const contradiction = { blocked: wrong('impossible'), other: culprit('contradicted') };

/**
 * Whether the picture should show leader bars, which it does only if the finding's text is about
 * leadership. A routine mention that a node acted as the leader counts only if there were several
 * leaders, because the failed operations may have nothing to do with them.
 */
export function leadersMatter(
  { summary, story, kind }: Pick<ReportFinding, 'summary' | 'story' | 'kind'>,
  leadershipCount: number,
): boolean {
  // Sentences that only list the faults may name a leader as a target, so they are skipped.
  const text = [summary, ...story.filter((each) => !isAbout(each, 'faults', 'no-fault'))].join(' ');
  const routine = /which (acted as the leader|followed)/;
  if (/\b(leaders?|led|elect\w+|generation|ballot|step down)\b/.test(text.replace(routine, '')))
    return true;
  return leadershipCount > 1 && (kind === 'liveness' || routine.test(text));
}
