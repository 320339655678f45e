/** Selects what the small picture of a finding shows: its evidence, and faults and leaders then. */
import { withRunTimes } from '../../core/text/timestamps.ts';
import type { Report, ReportFault, ReportFinding } from '../model.ts';
import type { TimeRange } from '../time-model.ts';
import type { Context } from './context.ts';
import { contradiction, type Part, partIn, partOfTransaction } from './finding-parts.ts';
import { counted } from './format.ts';
import { faultLegend } from './glossary.ts';
import { outcomeNames, textOf } from './operations.ts';
import { callsOf } from './space-time/calls.ts';
import { isOf } from './transactions/layout.ts';

export interface SceneRow extends TimeRange {
  readonly name: string;
  readonly text: string;
  readonly kind: 'fault' | 'leader' | 'clue' | 'ok' | 'fail' | 'info' | Part['kind'];
}

/** The most important first. Supporting operations may be much older, and are omitted. */
export function evidenceRows(context: Context, finding: ReportFinding): SceneRow[] {
  const { operations } = context;
  const parts = new Map(callsOf(context, finding).map(({ operation, part }) => [operation, part]));
  const places = finding.operations.filter((place) => parts.get(place) !== 'supporting');
  const partOf = (place: number, rank: number): Part | undefined => {
    if (parts.get(place) === 'blocked') return contradiction.blocked;
    if (finding.evidence.shape === 'counterexample')
      return places.length === 2 ? contradiction.other : undefined;
    return finding.evidence.shape === 'transactions'
      ? partOfTransaction(finding.summary, `T${operations.invokeIndex[place]}`)
      : partIn(finding, rank, operations.text(place, 'functions'));
  };
  const calls = places.map((place): SceneRow => {
    const outcome = outcomeNames[operations.outcome[place] as 0 | 1 | 2];
    const rank = finding.operations.indexOf(place);
    const part = partOf(place, rank);
    const lacks = rank === 0;
    const whole = withRunTimes(
      stepsOf(finding, place) ?? textOf(operations, place),
      finding.timestampOriginUs,
    );
    const isSetRead = isLoss(finding) && whole.startsWith('read');
    const text = isSetRead ? `read ${lacks ? 'without' : 'with'} the element` : whole;
    const node = operations.text(place, 'nodes');
    const number =
      finding.evidence.shape === 'transactions' ? `, T${operations.invokeIndex[place]}` : '';
    return {
      name: `client ${operations.process[place]}${number}`,
      text: `${text}${node && `, asked ${node}`}${endings[outcome]}${part?.words ?? ''}`,
      kind: part?.kind ?? outcome,
      startUs: operations.callUs[place]!,
      endUs: operations.endUs[place]!,
    };
  });
  const events = (finding.evidence.shape === 'events' ? finding.evidence.events : []).map(
    ({ node, event, description, timeUs }): SceneRow => ({
      name: node,
      text: `${event} ${description}`,
      kind: 'wrong',
      startUs: timeUs,
      endUs: timeUs,
    }),
  );
  return [...events, ...calls].toSorted((a, b) => Number(hasPart(b)) - Number(hasPart(a)));
}

const hasPart = ({ kind }: SceneRow): boolean => kind === 'wrong' || kind === 'culprit';

/** For a lost element, the first operation is the read that lacks it; other reads have it. */
const isLoss = ({ checker, type }: ReportFinding): boolean =>
  checker === 'set-full' && type === 'lost-element';

/**
 * A transaction in the checker's words, which keep the ends of long lists. Only its steps on the
 * keys of the anomaly are shown.
 */
function stepsOf({ evidence }: ReportFinding, place: number): string | undefined {
  if (evidence.shape !== 'transactions') return undefined;
  const all = evidence.transactions.find(({ operation }) => operation === place)?.micros;
  const keys = evidence.dependencies.flatMap(({ key }) => key ?? []);
  const own = all?.filter((micro) => keys.some((key) => isOf(micro, key))) ?? [];
  if (own.length === 0 || own.length === all!.length) return all?.join(' · ');
  return `${own.join(' · ')} (and ${counted(all!.length - own.length, 'other step')})`;
}

const endings = { ok: '', fail: ' (failed)', info: ' (outcome unknown)' };

export const clueRows = ({ moments }: ReportFinding): SceneRow[] =>
  moments.map((moment) => ({ ...moment, kind: 'clue' }));

const doubts: Partial<Record<ReportFault['outcome'], string>> = {
  ineffective: ' (hit nothing)',
  indeterminate: ' (not confirmed)',
};

export const faultRows = ({ faults, leaders }: Report): SceneRow[] =>
  faults
    .filter(({ outcome }) => outcome !== 'skipped')
    .map((fault) => ({
      name: fault.family,
      text: `${faultText(fault, leaders.length > 0)}${doubts[fault.outcome] ?? ''}`,
      kind: 'fault',
      startUs: fault.startUs,
      endUs: fault.endUs,
    }));

function faultText(fault: ReportFault, hasLeaders: boolean): string {
  const { cut, effects = [], label } = fault;
  const texts = [...new Set(effects.map(({ text }) => text))].map((text) => {
    const nodes = effects.filter((effect) => effect.text === text).map(({ node }) => node);
    return `${nodes.toSorted().join(' ')}: ${text}`;
  });
  const meanings = faultLegend([fault])
    .slice(0, 1)
    .filter((meaning) => hasLeaders || cut === undefined || !meaning.includes('leader'));
  if (cut !== undefined) return cut.includes('|') ? cut : [...meanings, cut].join('; ');
  return texts.join('; ') || (meanings[0] ?? label);
}

export const leaderRows = ({ leaders }: Report): SceneRow[] =>
  leaders.map(({ node, description, startUs, endUs }) => ({
    name: node,
    text: `believes that it leads, ${description}`,
    kind: 'leader',
    startUs,
    endUs,
  }));
