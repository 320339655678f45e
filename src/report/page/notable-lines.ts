/** Selects the log lines that the first screen shows: those of a finding's nodes and time. */
import type { ReportFault, ReportFinding } from '../model.ts';
import type { LogLine } from '../node-model.ts';
import type { TimeRange } from '../time-model.ts';

/** Words with which servers commonly log a change of roles, or a loss or repair of data. */
const notable =
  /promot|\belected|(switch|convert-to)-|master mode|became leader|step(ped|ping) down|rollback|compact|recover|restored|corrupt|truncat|\bremoved\b|discard|expired|panic/i;

/** Stamps of lines are late, and a cause precedes what a client sees of it. */
const marginUs = 100_000;

/**
 * `places` are where and when its evidence happened. The nodes that a fault struck meanwhile count
 * too. Lines that differ only in their numbers are shown once, and none that the story quotes.
 */
export function notableLines(
  { logs, story, summary }: Pick<ReportFinding, 'logs' | 'story' | 'summary'>,
  places: readonly (TimeRange & { readonly node: string })[],
  faults: readonly Pick<ReportFault, 'startUs' | 'endUs' | 'effects'>[],
): LogLine[] {
  const startUs = Math.min(...places.map((place) => place.startUs)) - marginUs;
  const endUs = Math.max(...places.map((place) => place.endUs)) + marginUs;
  const struck = faults
    .filter((fault) => fault.startUs <= endUs && fault.endUs >= startUs)
    .flatMap(({ effects = [] }) => effects);
  const nodes = new Set([...places, ...struck].map(({ node }) => node));
  const lines = logs
    .filter(({ node, timeUs }) => nodes.has(node) && startUs <= timeUs && timeUs <= endUs)
    .filter(({ text }) => notable.test(text))
    .filter(({ text }) => ![summary, ...story].some((each) => each.includes(text.trim())));
  return [...new Map(lines.map((line) => [line.text.replaceAll(/\d+/g, ''), line])).values()];
}
