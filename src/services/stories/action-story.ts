/**
 * Explains a finding about actions (operations in the user's terms, such as `deposit 17`). From the
 * history and the wire log (the recorded requests and database statements) it adds a story (a few
 * sentences), a sequence diagram, and a table of interleaved statements.
 *
 * The story starts with the request that caused the violation, not with the check that noticed it.
 * It states recorded facts, and never claims a cause.
 *
 * A `FaultHit` is one occurrence of a fault. Culprits are the actions that most likely broke an
 * invariant, and the subject is the data that it names. A miss is a read of one action that did not
 * see a write of another. An action's `copy` is the duplicate of its request that a nemesis sent.
 */
import { fields } from '../../core/data/fields.ts';
import { present } from '../../core/data/present.ts';
import { actionFindings, type SequenceStep } from '../../core/findings/sequence.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { eachEntry } from '../../core/history/entry-columns.ts';
import { actionsIn, type PerformedAction } from '../../core/history/performed-actions.ts';
import { durationText } from '../../core/text/duration.ts';
import { lineLengthMax, linesOf } from '../../core/text/sentences.ts';
import type { StoryInput } from '../../judge/stories/story-input.ts';
import {
  type RecordedAction,
  actionsOf,
  copySentence,
  outcomeWords,
  overlapNs,
  requestSentence,
  requestsText,
} from './action.ts';
import { commonFault } from './common-fault.ts';
import { type LaterFaults, pathStory } from './path-story.ts';
import { withOwners } from './reply-owners.ts';
import { arrangeSteps, stepOfFaultHit, stepsOfHistory, stepsOfStatements } from './steps.ts';
import { type FaultHit, faultHitsIn } from './fault-hits.ts';
import { unknownOutcomesSentence } from './unknown-outcomes.ts';
import { type Culprits, culpritsOf, othersSentence, rivalOf, withRow } from './wire/culprits.ts';
import { interleavingOf, actionLabel } from './wire/interleaving.ts';
import { faultsOnBackground, lastWriteStory, lockStory } from './wire/other-writers.ts';
import { leadingMisses } from './wire/relevance.ts';
import { findingSubjectsOf } from './wire/subject.ts';
import { periodNs, type AttributedTraffic, trafficReader } from './wire/traffic.ts';
import {
  doubtStory,
  raceSentences,
  repeatStory,
  faultHitAt,
  type WireStory,
} from './wire/wire-story.ts';
import { inStep, stepOf } from '../../judge/finding-steps.ts';

/** What all findings of a run share. It is read when the first one needs it. */
interface RunData {
  readonly input: StoryInput;
  readonly performed: readonly PerformedAction[];
  /** The part of the wire log around a time. The log is read in periods of `periodNs`. */
  readonly trafficAt: (atNs: number) => AttributedTraffic;
}

/** The row limits of the table, for the first finding of each kind and for the others. */
const firstRowsMax = 120;
const otherRowsMax = 24;

/** Returns a function that explains a finding, or gives undefined if it is not about actions. */
export function actionExplainer(input: StoryInput): (finding: Finding) => Finding | undefined {
  let run: RunData | undefined;
  // The run's faults, with lost replies assigned to actions by that part of the wire log.
  const faultsByTraffic = new WeakMap<AttributedTraffic, readonly FaultHit[]>();
  // By type and title: the summary of the first such finding, which identifies it.
  const firstSummaryByKind = new Map<string, string>();
  return (original) => {
    if (!actionFindings.has(original.type)) return undefined;
    const performed = run?.performed ?? actionsIn(eachEntry(input.history));
    run ??= { input, performed, trafficAt: trafficReader(input, performed) };
    // A broken invariant names rows and not actions, so the actions are searched in the wire log.
    const culprits = original.type === 'invariant-broken' ? culpritsIn(original, run) : undefined;
    const entries = culprits?.actions.map(({ index }) => index) ?? original.entries;
    const summary = culprits ? withRow(original.summary, culprits) : original.summary;
    const finding = { ...original, entries, summary };
    const actions = actionsOf(finding, input.history);
    if (actions.length === 0) return undefined;
    const traffic = run.trafficAt(actions[0]!.fromNs);
    if (!faultsByTraffic.has(traffic))
      faultsByTraffic.set(traffic, withOwners(faultHitsIn(input), performed, traffic.all));
    const kind = `${original.type} ${original.title}`;
    if (!firstSummaryByKind.has(kind)) firstSummaryByKind.set(kind, original.summary);
    const isFirst = firstSummaryByKind.get(kind) === original.summary;
    const stepFaults = inStep(faultsByTraffic.get(traffic)!, finding, input);
    const context = { ...run, finding, actions, traffic, strikes: stepFaults, isFirst };
    return explainFinding(context, culprits);
  };
}

/** Updates a summary that quotes findings, after their own summaries were rewritten. */
export const updatedSummary = (
  summary: string,
  before: readonly Finding[],
  after: readonly Finding[],
): string =>
  before.reduce(
    (text, each, index) => text.replace(each.summary, () => after[index]!.summary),
    summary,
  );

/**
 * Finds the actions that most likely broke an invariant. With equal evidence it prefers the row in
 * the headline, and then the earliest action, which the fewest faults precede.
 */
function culpritsIn(
  finding: Finding,
  { input, performed, trafficAt }: RunData,
): Culprits | undefined {
  const { wire, history } = input;
  if (wire === undefined || performed.length === 0) return undefined;
  const subjects = findingSubjectsOf(finding, history);
  const markIndex = Number(fields(finding.details)['markIndex']);
  // Only actions between the start of the finding's sweep step and the failed check can be guilty.
  const range = { from: stepOf(finding, input)?.from ?? 0, to: markIndex };
  const lastNs = Math.min(performed.at(-1)!.callNs, wire.fullAtNs ?? Infinity);
  const faultHits = faultHitsIn(input);
  const found: Culprits[] = [];
  for (let atNs = performed[0]!.callNs; atNs <= lastNs; atNs += periodNs)
    found.push(...subjects.flatMap((each) => culpritsOf(each, trafficAt(atNs), range, faultHits)));
  // If the wire log filled up, the real culprit may be missing from it. Then only candidates that
  // are known to have raced count.
  return found
    .filter(({ hasRaced }) => hasRaced || wire.fullAtNs === undefined)
    .toSorted(
      (a, b) =>
        b.score - a.score ||
        Number(b.subject.isFirst) - Number(a.subject.isFirst) ||
        a.actions[0]!.index - b.actions[0]!.index,
    )[0];
}

interface FindingContext extends RunData {
  readonly finding: Finding;
  readonly actions: readonly RecordedAction[];
  readonly traffic: AttributedTraffic;
  readonly strikes: readonly FaultHit[];
  /** Whether it is the first finding of its kind, which justifies a pass over the whole history. */
  readonly isFirst: boolean;
}

/** Adds the story, the sequence diagram and the table to a finding with one or two actions. */
function explainFinding(context: FindingContext, culprits: Culprits | undefined): Finding {
  const { finding, actions, traffic, performed, input, isFirst } = context;
  const [{ id }, other] = actions as [RecordedAction, RecordedAction?];
  const subject = culprits?.subject ?? { tables: [], columns: [], values: [String(id)] };
  // If the finding names one action, looks for a second one that it may have raced with. An effect
  // that happened twice, or in spite of a refusal, needs no second action.
  const mayHaveRival =
    !/took-effect|half-done|not-read/.test(finding.type) && traffic.actions.has(id);
  const acceptsAnyWriter = finding.type === 'assertion-failed';
  const secondId =
    other?.id ??
    (mayHaveRival ? rivalOf(traffic.actions.get(id)!, traffic, acceptsAnyWriter) : undefined);
  const ids = secondId === undefined ? [id] : [id, secondId];
  const misses = leadingMisses(
    ids.map((each) => traffic.statementsOf(each)),
    subject,
  );
  const race = raceSentences(misses, (each) => actionLabel(traffic, each));
  const singleStory = other === undefined ? singleActionStory(context) : undefined;
  const othersStory =
    race.length > 0
      ? lockStory(
          ids.flatMap((each) => traffic.statementsOf(each)),
          misses.map(({ write }) => write),
          traffic,
        )
      : isIncomplete(finding.type)
        ? lastWriteStory(traffic.mentionsOf(id))
        : undefined;
  // The statements that the diagram and the table highlight.
  const central = [
    ...misses.flatMap(({ read, write }) => [read, write]),
    ...(singleStory?.named ?? []),
    ...(othersStory?.named ?? []),
  ];
  const { story, faults } = storyOf(
    context,
    singleStory,
    race,
    othersStory?.sentences.join(' ') ?? (culprits ? othersSentence(culprits) : ''),
  );
  // Without a race or a single writer, an action with an unknown outcome may be the real culprit.
  const stepStartIndex = stepOf(finding, input)?.from ?? 0;
  const caveat =
    race.length > 0 || culprits?.isOnlyWriter
      ? undefined
      : unknownOutcomesSentence(
          finding,
          actions,
          performed.filter(({ index }) => index >= stepStartIndex),
          input.history,
        );
  // The diagram's steps. The client's request comes from the history if the wire log lacks it.
  const steps = actions.flatMap((action) => {
    const requests = traffic.requestsOf(action.id);
    const statements = traffic.statementsOf(action.id);
    const logged = stepsOfStatements(
      action,
      [...requests, ...statements],
      central,
      context.strikes,
    );
    return requests.length > 0 ? logged : stepsOfHistory(action).concat(logged);
  });
  const rowsMax = isFirst ? firstRowsMax : otherRowsMax;
  const faultRows = faults.filter(({ kind }) => kind === 'fault');
  const interleaving = interleavingOf(
    { ids, subject, central, faults: faultRows, rowsMax },
    traffic,
  );
  return {
    ...finding,
    story: [...story, caveat ?? ''].filter(Boolean).flatMap(linesOf),
    sequence: arrangeSteps([...steps, ...faults]),
    ...present({ interleaving }),
  };
}

const isIncomplete = (type: string): boolean =>
  type === 'acknowledged-but-lost' || type === 'half-done';

/** What went wrong among the statements of a single action. */
function singleActionStory({
  finding,
  actions,
  traffic,
  strikes: faultHits,
}: FindingContext): WireStory | undefined {
  const { id, copy } = actions[0]!;
  const statements = [
    ...traffic.requestsOf(id),
    ...traffic.statementsOf(id),
    ...traffic.mentionsOf(id),
  ];
  // `inDoubt` is about a write that got no good reply, and names two if it was sent again. For a
  // double effect that neither this nor a duplicate explains, any repeated statement is sought.
  const inDoubt = doubtStory(statements, faultHits);
  if (finding.type !== 'took-effect-twice' || inDoubt?.named.length === 2 || copy) return inDoubt;
  return repeatStory(statements, id) ?? inDoubt;
}

/** The story's sentences, and the faults that the diagram must show besides the statements. */
function storyOf(
  { finding, actions, traffic, strikes: faultHits, input, isFirst }: FindingContext,
  singleStory: WireStory | undefined,
  race: readonly string[],
  aboutOthers: string,
): { story: string[]; faults: SequenceStep[] } {
  const [action, other] = actions as [RecordedAction, RecordedAction?];
  const request = other === undefined ? requestSentence(action) : pairSentence(action, other);
  const copied = actions.flatMap(({ name, copy }) =>
    copy === undefined ? [] : [copySentence(other === undefined ? 'it' : name, copy)],
  );
  const isRepeat = finding.type === 'took-effect-twice' && singleStory?.named.length === 2;
  const story = isRepeat
    ? [...singleStory.sentences, request, ...copied]
    : [request, ...race, ...copied, ...(singleStory?.sentences ?? []), aboutOthers];
  const isExplained =
    isRepeat || (finding.type === 'invariant-broken' && singleStory !== undefined);
  // If dsp itself made the decisive statement fail, the story already names the fault.
  if (
    isExplained &&
    (singleStory.named[0]!.injectedBy ?? faultHitAt(singleStory.named[0]!, faultHits)?.connection)
  )
    return { story, faults: [] };
  const logged = actions.flatMap(({ id }) =>
    traffic.requestsOf(id).concat(traffic.statementsOf(id)),
  );
  // The faults that hit one of these statements, which the diagram shows with that statement.
  const drawn = new Set(logged.map((each) => faultHitAt(each, faultHits)));
  // If a sender's statements are all known, a broken connection without one was another action's.
  const senders = new Set(logged.map(({ from }) => from));
  for (const { from, isGuess } of logged) if (isGuess) senders.delete(from);
  const relevant = faultHits.filter(
    (faultHit) => drawn.has(faultHit) || !senders.has(faultHit.connection?.from ?? ''),
  );
  // Comparing all failed actions with the others (`commonFault`) is done once per kind of finding,
  // for a single action that neither its statements nor a duplicate explain. A step of a sweep has
  // only one kind of fault, so there is nothing to compare.
  const isCompared =
    isFirst &&
    finding.step === undefined &&
    !other &&
    (!singleStory || isRepeat) &&
    copied.length === 0;
  const outlook = race.length > 0 ? 'none' : outlookOf(finding.type, actions);
  const onBackground = actions.flatMap((each) => faultsOnBackground(each, traffic, faultHits));
  const onPath =
    (isCompared ? commonFault(finding, action, relevant, input) : undefined) ??
    pathStory(actions, relevant, outlook, input, onBackground);
  const connections = new Set([...drawn].flatMap((faultHit) => faultHit?.connection ?? []));
  const undrawn = onPath.hits.filter(({ connection }) => !connections.has(connection!));
  return { story: [...story, onPath.sentence], faults: undrawn.map(stepOfFaultHit) };
}

/**
 * Chooses which later faults matter. Work that a node or a worker does after the reply, or without
 * one, may be lost or repeated.
 */
function outlookOf(type: string, actions: readonly RecordedAction[]): LaterFaults {
  const isPromised = type === 'half-done' && actions[0]!.outcome === 'ok';
  if (type === 'acknowledged-but-lost' || isPromised) return 'all';
  const isUnexplained = type === 'took-effect-twice' && actions[0]!.copy === undefined;
  return isUnexplained || actions.some(({ outcome }) => outcome === 'info') ? 'near' : 'none';
}

/** Says whether two actions overlapped. Their requests are left out if the line gets too long. */
function pairSentence(one: RecordedAction, other: RecordedAction): string {
  const sharedNs = overlapNs(one, other);
  const sentence = (detail: (action: RecordedAction) => string): string => {
    const [a, b] = [one, other].map(
      (each) => `${each.name}${each.node ? ` at ${each.node}` : ''} (${detail(each)})`,
    );
    return sharedNs >= 0
      ? `${a} and ${b} ran at the same time, for ${durationText(sharedNs)}.`
      : `${a} had ended ${durationText(-sharedNs)} before ${b} began.`;
  };
  const full = sentence(({ requests, outcome }) => requestsText(requests) || outcomeWords[outcome]);
  return full.length <= lineLengthMax ? full : sentence(({ outcome }) => outcomeWords[outcome]);
}
