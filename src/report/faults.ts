/**
 * Builds the report's list of faults, which the page draws as bands. Each pairs a nemesis's `start`
 * with the `stop` that undid it, and has the evidence of both.
 *
 * A band extends from when the fault took effect until healing was confirmed. Without a `stop`
 * it extends to the verified recovery, or to the end of the history. A skipped fault changed
 * nothing and has no width.
 */
import { evidenceOf } from '../core/faults/evidence.ts';
import { type Fault, faultTimeline, tookEffectNs } from '../core/faults/timeline.ts';
import { firedNames } from '../core/model/assertions.ts';
import { targetLabelOf } from '../core/faults/fault-aim.ts';
import { fields } from '../core/data/fields.ts';
import type { Entry } from '../core/history/entry.ts';
import { cutOf, faultEffectsOf, affectedNodes } from './fault-effects.ts';
import { toUs } from './micros.ts';
import type { Fact, ReportFault, ReportPhase } from './model.ts';
import { textOfFact, textOfLine, textOfValue } from './text-table.ts';

/**
 * Returns the faults sorted by start time. `marks` are the entries of nemeses and phases, `lastUs`
 * is the end of the history, and `lanes` are the nodes that have a lane in the timeline.
 */
export function faultsOf(
  marks: readonly Entry[],
  phases: readonly ReportPhase[],
  lastUs: number,
  lanes: readonly string[] = [],
): ReportFault[] {
  // Healing is complete when recovery starts, even if the history has no `stop`.
  const endUs = phases.find((phase) => phase.name === 'recover')?.startUs ?? lastUs;
  return faultTimeline(marks)
    .map((fault) => bandOf(fault, endUs, lanes))
    .toSorted((a, b) => a.startUs - b.startUs);
}

function bandOf(fault: Fault, endUs: number, lanes: readonly string[]): ReportFault {
  // `next` is the operation that undid the fault, and `miss` says why the fault hit nothing.
  const { start, next, miss } = fault;
  const request = start.invoke.value;
  const result = start.completion?.value;
  const outcome = fault.outcome === 'installed' && miss ? 'ineffective' : fault.outcome;
  const startUs = toUs(tookEffectNs(fault));
  const last = next ?? start;
  const lastUs = toUs((last.completion ?? last.invoke).timeNs);
  const bandEndUs = next === undefined ? Math.max(endUs, lastUs) : lastUs;
  const cut = cutOf(result);
  // The partitions of a scenario differ only in their links.
  const label = fault.evidence.isStaged && cut !== '' ? cut : labelOf(request, result);
  const effects = faultEffectsOf(result);
  return {
    family: textOfLine(fault.family, 40),
    label: textOfLine(firedNames(next?.completion?.value), 80) || label,
    ...(cut === '' ? {} : { cut }),
    ...(effects.length === 0 ? {} : { effects }),
    outcome,
    ...(miss && { why: textOfLine(miss.why, evidenceLengthMax) }),
    startUs,
    endUs: outcome === 'skipped' ? startUs : bandEndUs,
    entry: start.invoke.index,
    evidence: [...factsOf(result ?? request, ''), ...factsOf(next?.completion?.value, 'healing: ')],
    ...(lanes.length > 0 && outcome !== 'skipped' && { nodes: affectedNodes(lanes, result) }),
  };
}

/** A short label from the fault's common fields, such as `halves, blackhole` or `leader, n2`. */
function labelOf(request: unknown, result: unknown): string {
  const values = fields({ ...fields(request), ...fields(result), ...evidenceOf(result) });
  // Only a succession, which cuts off one leader after another, has `termsMs`.
  if (Array.isArray(values['termsMs'])) return successionLabel(values['evidence']);
  const aim = targetLabelOf({ ...fields(request), ...fields(result) });
  const named = [aim, values['mode'], values['node']].filter(
    (word) => typeof word === 'string' && word !== '',
  );
  const aimed = new Set(aim.split(' '));
  const affected = Object.keys(fields(values['after'])).filter((node) => !aimed.has(node));
  return textOfLine([...named, ...affected].join(', '), 80);
}

function successionLabel(terms: unknown): string {
  if (!Array.isArray(terms)) return 'one leader after another';
  const leaders = terms.map((term) => textOfFact(fields(term)['leader']));
  return textOfLine(`cut off leader ${leaders.join(', then ')}`, 80);
}

const evidenceLengthMax = 600;

/**
 * Flattens an entry's value and its nested `evidence` into named facts. `prefix` begins each name.
 */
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
