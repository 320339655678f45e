/** The sentences below a run's headline, the same in every output. */
import { headlineLines } from '../../core/findings/headline-lines.ts';
import { storyWithoutRepeats } from '../../core/findings/story-repeats.ts';
import type { UnknownReason } from '../../core/findings/verdict.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';
import { stepRemedy } from '../../core/findings/sweep-account.ts';
import type { StepResult } from '../../core/findings/sweep-table.ts';
import { isUserScenario } from '../../core/model/scenarios.ts';
import { sweepName } from '../../core/model/sweep.ts';

/**
 * Returns the story of the leading finding, or what to do about an unknown verdict. Special causes
 * come first, and then the general advice for the verdict's reason.
 */
export function explanationOf({
  verdict,
  reason,
  summary,
  findings,
  checks,
  exploration,
  interrupted,
  sweep = [],
}: VerdictFile): readonly string[] {
  const headline = headlineLines(summary, { checks, findings }).join(' ');
  if (verdict === 'invalid') return storyWithoutRepeats(findings[0]?.story ?? [], headline);
  // A run of `dsp explore` may be out of budget either for its trials or for its check.
  if (exploration && reason === 'budget')
    return findings.some(({ type }) => type === 'trials-left' || type === 'out-of-time')
      ? ['Next: raise --time-limit, or divide the work with --only or --shard.']
      : ['Next: raise --check-budget-seconds or --check-memory-megabytes.'];
  // The messages for these reasons already say what to do.
  if (exploration && (reason === 'undecided' || reason === 'vacuous')) return [];
  // The `actions` check finds workloads whose calls fail too often to prove anything.
  const actions = checks.find(({ checker }) => checker === 'actions');
  if (actions?.verdict.verdict === 'unknown' && actions.verdict.reason === reason)
    return [
      actions.mostActionsFail
        ? 'Next: look for the cause in the logs, or lower --concurrency if the service is overloaded.'
        : 'Next: fix the workload, or the service if it fails even for one client (more in docs/guides/actions.md).',
    ];
  if (
    reason === 'check-failed' &&
    checks.some(
      ({ checker, verdict: result }) => checker === 'assertions' && result.verdict === 'unknown',
    )
  )
    return ['Next: fix the assertion, and repeat the run.'];
  const aboutCommands = findings.find((each) => each.type in commandAdvice);
  if (reason === 'undecided' && aboutCommands !== undefined)
    return [
      ...storyWithoutRepeats(aboutCommands.story ?? [], headline),
      `Next: ${commandAdvice[aboutCommands.type]}.`,
    ];
  const patterns = checks.find(({ checker }) => checker === 'patterns');
  if (reason === 'vacuous' && patterns?.summary === summary)
    return [
      'Next: supply what the pattern needs, or remove it from `patterns` (more in docs/guides/patterns.md).',
    ];
  if (checks.some((check) => check.checker === 'event-sources' && check.summary === summary))
    return ['Next: fix that line or its entry in `events` (more in docs/guides/events.md).'];
  const isAboutSweep = checks.some(
    (check) => check.checker === sweepName && summary.includes(check.summary),
  );
  // The check of a sweep is torn only if it lacks a shard.
  if (reason === 'torn' && isAboutSweep && !interrupted)
    return ['Next: let every shard finish, and merge them again.'];
  const remedy = findings.find(({ type }) => type === stepRemedy);
  if (remedy !== undefined && isAboutSweep) return [`Next: ${remedy.summary}.`];
  const stepsWith = (outcome: StepResult['outcome']): StepResult[] =>
    sweep.filter((step) => isAboutSweep && step.outcome === outcome);
  if (reason === 'vacuous' && stepsWith('hit-nothing').some(isUserScenario))
    return [
      'Next: check that the system can get there, or raise `secondsMax` (more in docs/guides/scenarios.md).',
    ];
  // The headline of a sweep that was cut off has its own advice. An undecided step comes before it.
  const isCutOff = stepsWith('cut-off').length > 0 && stepsWith('undecided').length === 0;
  if (reason === 'undecided' && isCutOff) return [];
  const advice = Object.entries(nextSteps).find(([name]) => name === reason)?.[1];
  return verdict === 'unknown' && advice !== undefined ? [`Next: ${advice}.`] : [];
}

const commandAdvice: Readonly<Record<string, string>> = {
  'no-progress':
    "look for refused writes in the nodes' logs; raise --recovery-bound-seconds if they need longer",
  'command-undecided':
    'let the command remove its fixtures when it starts, and report a wrong result by an assertion or --option sweep.command-assertion=PATTERN (more in docs/guides/command-load.md)',
  'check-undecided':
    'let checks wait until the nodes agree, and give the requests of all commands a timeout (more in docs/guides/command-load.md)',
};

const nextSteps = {
  vacuous:
    'fix the cause if one is named; if operations failed, try --nemesis none until they succeed; otherwise try a longer --time-limit (more in docs/reference/verdicts.md)',
  undecided:
    'if the headline names a setting or asks for a claim, change or state it; if nodes or the host were too slow, lower --rate or --concurrency',
  budget: 'raise --check-budget-seconds or --check-memory-megabytes, or lower --concurrency',
  torn: 'repeat the run and let it finish',
  'assumption-broken': 'repeat the run with weaker faults, within what the system tolerates',
  disputed: "check your own model, if you have one; otherwise report a bug with the run's folder",
  'check-failed': 'fix the check that failed, then judge the run again',
} satisfies Record<UnknownReason, string>;
