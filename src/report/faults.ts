/**
 * Fault bands: each `start` of a nemesis with the `stop` that undid it, and the evidence of both.
 *
 * A band extends from the start of the installation until healing was confirmed. Without a `stop`
 * it extends to the verified recovery, or to the end of the history. A skipped fault changed
 * nothing and has no width.
 */
import { firedNames } from '../core/model/assertions.ts';
import { aimOf } from '../core/faults/fault-aim.ts';
import { type Miss, missedFaults } from '../core/faults/fault-effect.ts';
import { fields } from '../core/data/fields.ts';
import { type Entry, isNemesis } from '../core/history/entry.ts';
import { pairsOf, toOperation } from '../core/history/operation.ts';
import { cutOf, effectsOf, struckAmong } from './fault-effects.ts';
import { toUs } from './micros.ts';
import type { Fact, ReportFault, ReportPhase } from './model.ts';
import { textOfFact, textOfLine, textOfValue } from './text-table.ts';

/**
 * In the order of their starts. `marks` are the entries of nemeses and phases, `lastUs` is the end
 * of the history. `lanes` are the nodes that the timeline has a lane for.
 */
export function faultsOf(
  marks: readonly Entry[],
  phases: readonly ReportPhase[],
  lastUs: number,
  lanes: readonly string[] = [],
): ReportFault[] {
  // By then healing is complete, even if the history has no `stop`.
  const endUs = phases.find((phase) => phase.name === 'recover')?.startUs ?? lastUs;
  const open = new Map<string, Action>();
  const faults: ReportFault[] = [];
  const finish = (start: Action, stop: Action | undefined) =>
    faults.push({
      ...toFault(start, stop, Math.max(endUs, toUs(start.endNs ?? start.callNs))),
      ...(lanes.length > 0 &&
        start.outcome !== 'fail' && { nodes: struckAmong(lanes, start.answered) }),
    });
  for (const action of actionsOf(marks)) {
    const started = open.get(action.family);
    if (action.f === 'stop') {
      if (started !== undefined) finish(started, action);
      open.delete(action.family);
    } else if (action.f === 'start') {
      if (started !== undefined) finish(started, action);
      open.set(action.family, action);
    }
  }
  for (const started of open.values()) finish(started, undefined);
  return faults.toSorted((a, b) => a.startUs - b.startUs || a.entry - b.entry);
}

interface Action {
  readonly family: string;
  readonly f: string;
  readonly entry: number;
  readonly callNs: number;
  readonly endNs: number | undefined;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly asked: unknown;
  readonly answered: unknown;
  readonly miss: Miss | undefined;
}

function actionsOf(marks: readonly Entry[]): Action[] {
  const missed = missedFaults(marks);
  const pairs = pairsOf(marks, (entry) => isNemesis(entry.process)).map(
    ([invoke, completion]): Action => ({
      family: String(invoke.process).slice('nemesis:'.length),
      f: invoke.f,
      entry: invoke.index,
      callNs: invoke.timeNs,
      endNs: completion?.timeNs,
      outcome: toOperation(invoke, completion).outcome,
      asked: invoke.value,
      answered: completion?.value,
      miss: completion && missed.get(completion.index),
    }),
  );
  return pairs.toArray().toSorted((a, b) => a.entry - b.entry);
}

const outcomes = { ok: 'installed', fail: 'skipped', info: 'indeterminate' } as const;

function toFault(start: Action, stop: Action | undefined, endUs: number): ReportFault {
  const { miss } = start;
  const outcome = start.outcome === 'ok' && miss ? 'ineffective' : outcomes[start.outcome];
  const startUs = toUs(start.callNs);
  const over = stop === undefined ? endUs : toUs(stop.endNs ?? stop.callNs);
  const [cut, effects] = [cutOf(start.answered), effectsOf(start.answered)];
  return {
    family: textOfLine(start.family, 40),
    label: textOfLine(firedNames(stop?.answered), 80) || labelOf(start),
    ...(cut === '' ? {} : { cut }),
    ...(effects.length === 0 ? {} : { effects }),
    outcome,
    ...(miss && { why: textOfLine(miss.why, evidenceLengthMax) }),
    startUs,
    endUs: outcome === 'skipped' ? startUs : over,
    entry: start.entry,
    evidence: [
      ...factsOf(start.answered ?? start.asked, ''),
      ...factsOf(stop?.answered, 'healing: '),
    ],
  };
}

/** `halves, blackhole`, or `leader, n2`: the usual fields that the history has. */
function labelOf({ asked, answered }: Action): string {
  const words = { ...fields(asked), ...fields(answered), ...fields(fields(answered)['evidence']) };
  if (Array.isArray(words['termsMs'])) return successionLabel(words['evidence']);
  const aim = aimOf({ ...fields(asked), ...fields(answered) });
  const named = [aim, words['mode'], words['node']].filter(
    (word) => typeof word === 'string' && word !== '',
  );
  const struck = Object.keys(fields(words['after'])).filter((node) => node !== aim);
  return textOfLine([...named, ...struck].join(', '), 80);
}

function successionLabel(terms: unknown): string {
  if (!Array.isArray(terms)) return 'one leader after another';
  const leaders = terms.map((term) => textOfFact(fields(term)['leader']));
  return textOfLine(`cut off leader ${leaders.join(', then ')}`, 80);
}

const evidenceLengthMax = 600;

function factsOf(value: unknown, prefix: string): Fact[] {
  if (value === undefined || value === null) return [];
  const named = { ...fields(value), ...fields(fields(value)['evidence']) };
  delete named['evidence'];
  delete named['fallbacks'];
  const facts = Object.entries(named).map(([name, each]) => ({
    name: textOfLine(`${prefix}${name}`, 60),
    value: textOfFact(each, evidenceLengthMax),
  }));
  return facts.length > 0
    ? facts
    : [{ name: `${prefix}value`, value: textOfValue(value, evidenceLengthMax) }];
}
