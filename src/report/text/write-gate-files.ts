/** Writes `junit.xml` and `summary.md` into a run's folder, from its plan and verdict. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readPlan, readVerdict } from '../../store/read-run.ts';
import { runFiles } from '../../store/run-folder.ts';
import type { JudgedRun } from './judged-run.ts';
import { type JunitGate, junitXml } from './junit.ts';
import { summaryMarkdown } from './summary.ts';
import { signatureOf } from '../../core/findings/finding-title.ts';
import { distinctViolations } from '../brief/read-briefs.ts';
import { measuredScenario } from '../brief/scenario.ts';

/** Returns the run, for annotations and the terminal. */
export function writeGateFiles(folder: string, gate?: JunitGate): JudgedRun {
  const run = readJudgedRun(folder);
  writeFileSync(join(folder, runFiles.junit), junitXml([run], gate));
  writeFileSync(join(folder, runFiles.summary), summaryMarkdown(run));
  return run;
}

export function readJudgedRun(folder: string): JudgedRun {
  const plan = readPlan(folder);
  const verdict = readVerdict(folder);
  const reproductions = new Map(
    distinctViolations(verdict).map((each) => [signatureOf(each), measuredScenario(folder, each)]),
  );
  return { folder, plan, verdict, reproductions };
}
