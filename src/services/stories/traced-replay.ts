/**
 * Explains the findings of a failed simulated run with the statements that each action sent, and
 * the source lines that sent them. Collecting those is slow, so the run is replayed with tracing
 * only after it has failed. The result is the run's wire log (the requests and responses on its
 * links), and findings with a longer story (the text below their headline).
 */
import { actionFindings } from '../../core/findings/sequence.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { eachEntry } from '../../core/history/entry-columns.ts';
import { actionsIn, type PerformedAction } from '../../core/history/performed-actions.ts';
import { loadSource } from '../../judge/load-source.ts';
import type { SimulatedRun } from '../../run/modes/mode.ts';
import { actionExplainer, updatedSummary } from './action-story.ts';
import { shownIds } from './action.ts';
import { withWireNotes } from './wire/notes.ts';
import type { StoryInput } from '../../judge/stories/story-input.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';
import { writeExcerpts } from '../../store/wire-excerpts.ts';
import { readWireLog } from '../../store/wire-log.ts';
import { WireLogWriter } from '../../store/wire-writer.ts';

const findingsMax = 20;
const suspectsMax = 50;

const findingsAboutActions = ({ findings }: VerdictFile): Finding[] =>
  findings.filter(({ type }) => actionFindings.has(type)).slice(0, findingsMax);

/** Returns the verdict with explained findings. If the replay diverges, it is left unchanged. */
export async function withWireLog(verdict: VerdictFile, run: SimulatedRun): Promise<VerdictFile> {
  if (findingsAboutActions(verdict).length === 0) return verdict;
  const { traceCalls } = await import('../../simulator/nodejs/calls/trace-calls.ts');
  const { folder, memoryBytesMax } = run;
  const input = await loadSource({ kind: 'run', folder }, memoryBytesMax);
  /**
   * Replays the run and collects stack frames for the actions with these ids. Writes the wire log,
   * and returns the explained verdict and the ids that got frames; undefined if the replay
   * diverges.
   */
  const replay = async (ids: readonly number[]) => {
    const { result: isSame, exchanges, unread, withFrames } = await traceCalls(ids, run.replay);
    if (!isSame) return undefined;
    const log = new WireLogWriter(folder);
    for (const link of unread) log.addUnread(link);
    for (const exchange of exchanges) log.add(exchange);
    log.close();
    const wire = readWireLog(folder);
    const explained = explainFindings(verdict, { ...input, wire });
    const logged = wire?.between(-Infinity, Infinity) ?? [];
    writeExcerpts(folder, logged, findingsAboutActions(explained).flatMap(shownIds));
    return { verdict: explained, withFrames };
  };

  // Guess from the history which actions the report will show, and trace those.
  const performed = actionsIn(eachEntry(input.history));
  const suspects = findingsAboutActions(verdict).flatMap((finding) =>
    suspectsOf(finding, performed),
  );
  const first = await replay(suspects);
  if (first === undefined) return verdict;
  // The log may point to actions that the history did not, and those have no frames yet. Replay
  // once more if that is so for the first finding.
  const shown = findingsAboutActions(first.verdict).map(shownIds);
  if (shown[0]!.every((id) => first.withFrames.has(id))) return first.verdict;
  const second = await replay(shown.flat());
  return (second ?? first).verdict;
}

/**
 * The actions that the report will probably show: those cited, and concurrent ones on their keys.
 */
function suspectsOf(finding: Finding, performed: readonly PerformedAction[]): number[] {
  const ids = shownIds(finding);
  const cited = new Set(finding.entries);
  const shown = performed.filter(({ id }) => ids.includes(id));
  const isSuspect = ({ index, key, callNs, returnNs }: PerformedAction): boolean =>
    cited.has(index) ||
    shown.some((each) => each.key === key && each.callNs <= returnNs && callNs <= each.returnNs);
  const suspects = performed.filter(isSuspect).slice(0, suspectsMax);
  return [...ids, ...suspects.map(({ id }) => id)];
}

/**
 * Rewrites the findings about actions, both in the verdict's list and in each check, and the
 * summaries that quote them. Notes that the wire log adds to a check are also added to the list.
 */
function explainFindings(verdict: VerdictFile, input: StoryInput): VerdictFile {
  const explain = actionExplainer(input);
  const explained = new Map(
    verdict.findings.map((finding) => [finding, explain(finding) ?? finding]),
  );
  const notes: Finding[] = [];
  const checks = verdict.checks.map((check) => {
    const findings = check.findings.map(
      (finding) => explained.get(finding) ?? explain(finding) ?? finding,
    );
    const summary = updatedSummary(check.summary, check.findings, findings);
    const noted = withWireNotes({ ...check, summary, findings }, input);
    notes.push(...noted.findings.slice(findings.length));
    return noted;
  });
  const summary = updatedSummary(verdict.summary, [...explained.keys()], [...explained.values()]);
  return { ...verdict, summary, findings: [...explained.values(), ...notes], checks };
}
