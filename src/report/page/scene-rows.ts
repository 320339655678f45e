/**
 * Builds the rows of a finding's overview picture (`scene.ts`): its evidence, the faults and the
 * leaders.
 */
import { withRunTimes } from '../../core/text/timestamps.ts';
import type { Report, ReportFault, ReportFinding } from '../model.ts';
import type { TimeRange } from '../time-model.ts';
import type { Context } from './context.ts';
import {
  contradiction,
  type EvidenceRole,
  evidenceRole,
  transactionRole,
} from './evidence-roles.ts';
import { countWithNoun } from './format.ts';
import { faultLegend } from './glossary.ts';
import { outcomeNames, operationText } from './operations.ts';
import { diagramCalls } from './space-time/calls.ts';
import { microTouchesKey } from './transactions/layout.ts';
import { leadershipText } from './timeline-leaders.ts';

export interface SceneRow extends TimeRange {
  readonly name: string;
  readonly text: string;
  readonly kind: 'fault' | 'leader' | 'clue' | 'ok' | 'fail' | 'info' | EvidenceRole['kind'];
}

/**
 * Rows for the finding's operations, those with a role first. A role labels an operation as the one
 * that saw the failure (`wrong`) or whose effect went wrong (`culprit`). Supporting operations only
 * show where a value came from and may be much older, so they are omitted.
 */
export function callRows(context: Context, finding: ReportFinding): SceneRow[] {
  const { operations } = context;
  const roles = new Map(
    diagramCalls(context, finding).map(({ operation, role }) => [operation, role]),
  );
  const indexes = finding.operations.filter((index) => roles.get(index) !== 'supporting');
  const roleOf = (index: number, rank: number): EvidenceRole | undefined => {
    if (roles.get(index) === 'blocked') return contradiction.blocked;
    if (finding.evidence.shape === 'counterexample')
      return indexes.length === 2 ? contradiction.other : undefined;
    return finding.evidence.shape === 'transactions'
      ? transactionRole(finding.evidence.missingAppend, operations.invokeIndex[index]!)
      : evidenceRole(finding, rank, operations.text(index, 'functions'));
  };
  const calls = indexes.map((index): SceneRow => {
    const outcome = outcomeNames[operations.outcome[index] as 0 | 1 | 2];
    const rank = finding.operations.indexOf(index);
    const part = roleOf(index, rank);
    const lacksElement = rank === 0;
    const fullText = withRunTimes(
      transactionSteps(finding, index) ?? operationText(operations, index),
      finding.timestampOriginUs,
    );
    const isSetRead = isLoss(finding) && operations.text(index, 'functions') === 'read';
    const text = isSetRead ? `read ${lacksElement ? 'without' : 'with'} the element` : fullText;
    const node = operations.text(index, 'nodes');
    const number =
      finding.evidence.shape === 'transactions' ? `, T${operations.invokeIndex[index]}` : '';
    return {
      name: `client ${operations.process[index]}${number}`,
      text: `${text}${node && ` at ${node}`}${outcomeLabels[outcome]}${part?.label ?? ''}`,
      kind: part?.kind ?? outcome,
      startUs: operations.callUs[index]!,
      endUs: operations.endUs[index]!,
    };
  });
  return calls.toSorted((a, b) => Number(hasRole(b)) - Number(hasRole(a)));
}

/** The headline has the message of an exit, so its row does not. */
export const eventRows = ({ evidence }: ReportFinding): SceneRow[] =>
  (evidence.shape === 'events' ? evidence.events : []).map(
    ({ node, event, description, timeUs, seen }): SceneRow => ({
      name: node,
      text:
        event === 'node-exited'
          ? 'exited unexpectedly'
          : `${event} ${description}${seen ? ` (${seen.source})` : ''}`,
      kind: 'wrong',
      startUs: timeUs,
      endUs: timeUs,
    }),
  );

const hasRole = ({ kind }: SceneRow): boolean => kind === 'wrong' || kind === 'culprit';

/**
 * Whether the finding is about an element that a set lost. Its first operation is then the read
 * that lacks the element, and its other reads have it.
 */
const isLoss = ({ checker, type }: ReportFinding): boolean =>
  checker === 'set-full' && type === 'lost-element';

/**
 * A transaction's steps as the checker formatted them, which keeps the ends of long lists. Steps on
 * keys outside the anomaly are only counted.
 */
function transactionSteps({ evidence }: ReportFinding, index: number): string | undefined {
  if (evidence.shape !== 'transactions') return undefined;
  const all = evidence.transactions.find(({ operation }) => operation === index)?.micros;
  const keys = evidence.dependencies.flatMap(({ key }) => key ?? []);
  const relevant = all?.filter((micro) => keys.some((key) => microTouchesKey(micro, key))) ?? [];
  if (relevant.length === 0 || relevant.length === all!.length) return all?.join(' · ');
  return `${relevant.join(' · ')} (and ${countWithNoun(all!.length - relevant.length, 'other step')})`;
}

const outcomeLabels = { ok: '', fail: ' (failed)', info: ' (outcome unknown)' };

/** The rows for the moments that the finding's story points out. */
export const clueRows = ({ moments }: ReportFinding): SceneRow[] =>
  moments.map((moment) => ({ ...moment, kind: 'clue' }));

const outcomeSuffixes: Partial<Record<ReportFault['outcome'], string>> = {
  ineffective: ' (hit nothing)',
  indeterminate: ' (not confirmed)',
};

export const faultRows = ({ faults, leaders }: Report): SceneRow[] =>
  faults
    .filter(({ outcome }) => outcome !== 'skipped')
    .map((fault) => ({
      name: fault.family,
      text: `${faultText(fault, leaders.length > 0)}${outcomeSuffixes[fault.outcome] ?? ''}`,
      kind: 'fault',
      startUs: fault.startUs,
      endUs: fault.endUs,
    }));

/**
 * A fault's label: the links that it cut, or else its effects on nodes, or else its meaning in
 * words.
 */
function faultText(fault: ReportFault, hasLeaders: boolean): string {
  const { cut, effects = [], label } = fault;
  const effectTexts = [...new Set(effects.map(({ text }) => text))].map((text) => {
    const nodes = effects.filter((effect) => effect.text === text).map(({ node }) => node);
    return `${nodes.toSorted().join(' ')}: ${text}`;
  });
  // For a cut in a run without leaders, an explanation that mentions the leader is dropped. The
  // outcome is not explained, because the row has a suffix for it.
  const meanings = faultLegend([{ ...fault, outcome: 'installed' }])
    .slice(0, 1)
    .filter((meaning) => hasLeaders || cut === undefined || !meaning.includes('leader'));
  // A cut written as groups, `n1 n2 | n3`, needs no explanation.
  if (cut !== undefined) return cut.includes('|') ? cut : [...meanings, cut].join('; ');
  return effectTexts.join('; ') || (meanings[0] ?? label);
}

export const leaderRows = ({ leaders }: Report): SceneRow[] =>
  leaders.map((leadership) => ({
    name: leadership.node,
    text: leadershipText(leadership),
    kind: 'leader',
    startUs: leadership.startUs,
    endUs: leadership.endUs,
  }));
