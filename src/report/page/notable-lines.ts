/** Selects the log lines to show at the top of the page for a finding. */
import type { ReportFault, ReportFinding } from '../model.ts';
import type { LogLine } from '../node-model.ts';
import type { TimeRange } from '../time-model.ts';

/** Words with which servers commonly log a change of roles, or a loss or repair of data. */
const notable =
  /promot|\belected|(switch|convert-to)-|master mode|became leader|step(ped|ping) down|rollback|compact|recover|restored|corrupt|truncat|\bremoved\b|discard|expired|panic/i;

/** Widens the time range, because log timestamps lag and a cause precedes its visible effect. */
const marginUs = 100_000;

/**
 * Returns the notable lines logged during `spans`, which say when and on which nodes the evidence
 * happened. Nodes affected by a fault at that time are included. Lines that differ only in their
 * numbers are returned once, and lines that the story already quotes are dropped.
 */
export function notableLines(
  { logs, story, summary }: Pick<ReportFinding, 'logs' | 'story' | 'summary'>,
  spans: readonly (TimeRange & { readonly node: string })[],
  faults: readonly Pick<ReportFault, 'startUs' | 'endUs' | 'effects'>[],
): LogLine[] {
  const startUs = Math.min(...spans.map((span) => span.startUs)) - marginUs;
  const endUs = Math.max(...spans.map((span) => span.endUs)) + marginUs;
  const faultEffects = faults
    .filter((fault) => fault.startUs <= endUs && fault.endUs >= startUs)
    .flatMap(({ effects = [] }) => effects);
  const nodes = new Set([...spans, ...faultEffects].map(({ node }) => node));
  const lines = logs
    .filter(({ node, timeUs }) => nodes.has(node) && startUs <= timeUs && timeUs <= endUs)
    .filter(({ text }) => notable.test(text))
    .filter(({ text }) => ![summary, ...story].some((each) => each.includes(text.trim())));
  return [...new Map(lines.map((line) => [line.text.replaceAll(/\d+/g, ''), line])).values()];
}
