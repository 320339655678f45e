/**
 * Adds a story to each violation: the sentences under its headline that say what the nodes traced,
 * which node served the client, and which faults were active. Stories state recorded facts, and
 * never claim a cause.
 */
import { entryCount, marksIn } from '../../core/history/entry-columns.ts';
import { sampleFindings } from '../../core/findings/finding-title.ts';
import type { CheckResult, Finding } from '../../core/findings/verdict.ts';
import { actionExplainer, updatedSummary } from '../../services/stories/action-story.ts';
import { storyFaults } from './circumstances.ts';
import { cluesOf, storyEvents } from './clues.ts';
import { diskFaultsIn } from './disk-faults.ts';
import { diskEvidenceOf, diskEvidenceOfLine } from './disk-suspects.ts';
import { faultStory } from './fault-story.ts';
import { withInjected } from './injected-story.ts';
import { lastLines } from './last-lines.ts';
import { servingNodeStory } from './leadership.ts';
import { occurrenceOf } from './occurrence.ts';
import { sinceLastFault } from './since-last-fault.ts';
import type { StoryInput } from './story-input.ts';
import { inStep } from '../finding-steps.ts';

/** Only this many findings of a check get a story, among them the first of each kind. */
const storiesMax = 20;
/**
 * A history with more entries gets stories without its traces, because reading them could exhaust
 * the time or memory of a check that has already finished.
 */
const tracedEntriesMax = 200_000;

/** A history without its run's folder gets no stories, because it has no traces and no nodes. */
export function withStories(result: CheckResult, input: StoryInput): CheckResult {
  const { history, trace, nodes } = input;
  if (nodes.length === 0 || result.findings.every(({ kind }) => kind === 'note')) return result;
  const faults = storyFaults(input);
  const diskFaults = diskFaultsIn(marksIn(history));
  const events = entryCount(history) > tracedEntriesMax ? [] : storyEvents(trace);
  const explainActions = actionExplainer(input);
  const violations = result.findings.filter(({ kind }) => kind !== 'note');
  const chosen = new Set(sampleFindings(violations, storiesMax).slice(0, storiesMax));
  const withStory = (finding: Finding): Finding => {
    if (!chosen.has(finding)) return finding;
    // Findings about actions (operations in the user's terms) have their own kind of story.
    const ofActions = explainActions(finding);
    const occurrence = occurrenceOf(finding, history);
    const disks = occurrence
      ? diskEvidenceOf(finding, occurrence, diskFaults, history)
      : diskEvidenceOfLine(finding, diskFaults, history);
    if (ofActions !== undefined) return { ...ofActions, ...(disks && { disks }) };
    if (occurrence === undefined) return disks ? { ...finding, disks } : finding;
    // Clues are facts from the nodes' traces. Only the first finding of each type gets them.
    const isFirstOfType = result.findings.find(({ type }) => type === finding.type) === finding;
    const clues = isFirstOfType ? cluesOf(finding, occurrence, events, input) : [];
    const clueNodes = clues.flatMap(({ moments }) => moments.map(({ node }) => node));
    const [observer] = occurrence.calls;
    // Of a step's many crashes at its point, the story names only the suspects.
    const named = faults.filter(
      ({ source }) =>
        disks === undefined ||
        source?.evidence.point === undefined ||
        disks.faults.some(({ entry }) => entry === source.start.invoke.index),
    );
    // In order: a crashed node's last log lines, the clues, the checker's own sentences, the node
    // that served the client and its log, and the faults of nemeses and of the simulator.
    const story = [
      ...lastLines(finding, input),
      ...clues.map(({ sentence }) => sentence),
      ...(finding.story ?? []),
      ...(observer === undefined
        ? []
        : servingNodeStory(observer, events, history.header.originNs)),
      ...(isFirstOfType && observer ? sinceLastFault(occurrence, faults, input) : []),
      ...withInjected(
        faultStory(
          { ...occurrence, nodes: [...occurrence.nodes, ...clueNodes] },
          // The earlier events of a broken invariant may lie in other steps.
          occurrence.evidence.length > 0 ? faults : inStep(named, finding, input),
          input,
        ),
        occurrence,
        input.injected,
      ),
    ];
    return {
      ...finding,
      ...(story.length > 0 && { story }),
      ...(clues.length > 0 && { clues }),
      ...(disks && { disks }),
    };
  };
  const findings = result.findings.map(withStory);
  return {
    ...result,
    findings,
    summary: updatedSummary(result.summary, result.findings, findings),
  };
}
