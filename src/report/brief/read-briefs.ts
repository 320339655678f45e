/** Builds a brief for each distinct violation of a run, from the folder of its own cluster. */
import { messageOf } from '../../core/errors.ts';
import type { Fault } from '../../core/faults/timeline.ts';
import { sampleFindings } from '../../core/findings/finding-title.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { isInFirstStart, parseStepId } from '../../core/model/step-id.ts';
import { redactStored } from '../../redaction/records.ts';
import { withoutFloods } from '../../core/text/floods.ts';
import { lineBreak, quotesLog } from '../../core/text/quoted-lines.ts';
import { shortened, visibleLine, visibleText } from '../../core/text/visible-text.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';
import { type ClusterRecord, readClusterRecord } from './cluster-record.ts';
import { courseNotes, courseOfEvents } from './course.ts';
import { concernedFiles } from './files.ts';
import { briefLogLines, logQueryOf } from './log-lines.ts';
import { type ScannedLines, scanLogs } from './log-scan.ts';
import { mapStrings } from './map-strings.ts';
import type { FindingBrief } from './model.ts';
import { withoutLocalPaths } from './portable.ts';
import { commandLoadOf } from '../../core/model/command-load.ts';
import { measuredScenario, originalScenario, suggestedScenario } from './scenario.ts';
import { suspectFaults } from './suspect-faults.ts';
import { type Symptom, symptomOf } from './symptom.ts';
import { clusterFolder } from '../../store/clusters.ts';
import {
  storyWithoutRepeats,
  withoutRepeatedMessage,
  withoutStep,
} from '../../core/findings/story-repeats.ts';
import { isAbout, servingNodeIn, simulatorPartOf } from '../../core/findings/story-topics.ts';

interface Run {
  readonly folder: string;
  readonly plan: Plan;
  readonly verdict: VerdictFile;
}

interface LocatedFinding {
  readonly finding: Finding;
  readonly symptom: Symptom;
  readonly suspects: readonly Fault[];
}

/** Each counts the kinds of all log lines of its cluster. */
const briefsMax = 8;
const quotedLinesMax = 12;

export const distinctViolations = ({ findings }: VerdictFile): Finding[] =>
  sampleFindings(
    findings.filter(({ kind }) => kind !== 'note'),
    0,
  );

/** In the order of the verdict. None for an exploration, whose findings have their trial. */
export function readBriefs(run: Run): FindingBrief[] {
  const { folder, verdict } = run;
  if (verdict.verdict !== 'invalid' || verdict.exploration) return [];
  const byFolder = Map.groupBy(distinctViolations(verdict).slice(0, briefsMax), ({ cluster }) =>
    clusterFolder(folder, cluster),
  );
  const briefs = [...byFolder].flatMap(([own, findings]) => briefsOfCluster(run, own, findings));
  return mapStrings(redactStored(briefs), shown).toSorted((a, b) => a.finding - b.finding);
}

function briefsOfCluster(run: Run, folder: string, findings: readonly Finding[]): FindingBrief[] {
  try {
    const cluster = readClusterRecord(folder, run.plan, findings);
    const located = findings.flatMap((finding) => locate(finding, cluster) ?? []);
    const queries = located.map(({ symptom, suspects }) => logQueryOf(symptom, suspects, cluster));
    const lines = scanLogs(cluster, queries);
    return findings.map((finding) => {
      const index = located.findIndex((each) => each.finding === finding);
      if (index === -1) return bareBrief(run, finding);
      return briefOf(run, located[index]!, lines[index]!, cluster);
    });
  } catch (thrown) {
    const note = `The events before it cannot be shown: ${messageOf(thrown)}`;
    return findings.map((finding) => bareBrief(run, finding, [note]));
  }
}

/** What the verdict alone says. */
const bareBrief = (
  { folder, verdict }: Run,
  finding: Finding,
  notes: readonly string[] = [],
): FindingBrief => ({
  finding: verdict.findings.indexOf(finding),
  symptom: withoutStep(finding.summary),
  details: storyWithoutRepeats(finding.story ?? [], finding.summary),
  events: [],
  notes,
  files: [],
  fileNotes: [],
  logLines: [],
  scenario: measuredScenario(folder, finding),
});

function locate(finding: Finding, cluster: ClusterRecord): LocatedFinding | undefined {
  // A first start has a separate cluster, so no fault or log of this one concerns it.
  if (isInFirstStart(parseStepId(finding.step ?? ''))) return undefined;
  const symptom = symptomOf(finding, cluster);
  return symptom && { finding, symptom, suspects: suspectFaults(finding, symptom, cluster) };
}

function briefOf(
  run: Run,
  { finding, symptom, suspects }: LocatedFinding,
  lines: ScannedLines,
  cluster: ClusterRecord,
): FindingBrief {
  const bare = bareBrief(run, finding);
  const isOfService = run.verdict.checks.some(({ checker }) => checker === 'actions');
  // A seed repeats a simulated run exactly, and scenarios are for clusters with a client.
  const needsScenario =
    !traitsOf(run.plan.runtime).isVirtual && !isOfService && commandLoadOf(run.plan) === undefined;
  return {
    ...bare,
    details: isOfService ? bare.details : withoutRetold(bare.details),
    events: courseOfEvents(symptom, suspects, cluster).map((event) =>
      Object.assign(event, { text: withoutRepeatedMessage(event.text, finding.summary) }),
    ),
    notes: courseNotes(finding, symptom, suspects, cluster),
    ...concernedFiles(suspects, symptom.nodes, cluster.faults),
    logLines: briefLogLines(lines, cluster, finding.summary),
    scenario:
      bare.scenario ??
      originalScenario(run.folder, run.verdict.replay) ??
      (needsScenario
        ? suggestedScenario(finding, cluster.marks, run.verdict.replay, run.plan.nemeses)
        : undefined),
  };
}

/** A brief has a story's log lines, faults and nodes in more detail, but not the simulator's. */
const withoutRetold = (story: readonly string[]): string[] =>
  story.flatMap((sentence) => {
    if (quotesLog(sentence) || servingNodeIn(sentence) !== undefined) return [];
    const isAboutFaults = isAbout(sentence, 'last-fault', 'faults', 'no-fault');
    return isAboutFaults ? (simulatorPartOf(sentence) ?? []) : sentence;
  });

function shown(text: string, field: string): string {
  if (field === 'source' || field === 'command') return shortened(visibleText(text), 8000);
  const lines = withoutLocalPaths(withoutFloods(text)).split(lineBreak, quotedLinesMax);
  return lines.map((line) => shortened(visibleLine(line), 500)).join(lineBreak);
}
