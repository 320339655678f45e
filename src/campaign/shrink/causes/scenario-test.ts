/** The text of the regression test for a failure of a real cluster. */
import { scenarioExpression, type ScenarioScript } from '../../../causes/script.ts';
import { lostWrite, staleReadTitle } from '../../../core/findings/finding-title.ts';
import { withoutStep } from '../../../core/findings/story-repeats.ts';
import { redactor } from '../../../redaction/current.ts';
import { sourceLiteral } from '../../../core/text/literal.ts';
import { shortened, visibleLine } from '../../../core/text/visible-text.ts';
import { timerMsMax } from '../../../judge/child.ts';
import type { RunTestOptions } from '../../testing/test-run.ts';
import { type MeasuredRate, rateSentences, runsNeededAt } from '../rate.ts';
import type { TargetFailure } from '../same-failure.ts';

export interface ScenarioTest {
  /** Absent if the settings select the step. */
  readonly script: ScenarioScript | undefined;
  readonly settings: RunTestOptions;
  readonly failure: TargetFailure;
  readonly ignoresOthers: boolean;
  readonly summary: string;
  readonly rate: MeasuredRate;
  /** An estimate for a run that passes. */
  readonly runSeconds: number;
}

const linesMax = 40;
const columnsMax = 100;
/** Allows for a slower host, and for runs that are replaced because they were `unknown`. */
const timeoutFactor = 5;

/** A script that is too long for the test is imported from `scenario.ts`. */
export function scenarioTestFile(test: ScenarioTest): string {
  if (test.script === undefined)
    return fileOf(test, ["import { runTest } from 'dsp-harness';"], stepBody(test));
  const inline = [
    "import { defineScenario, runScenario } from 'dsp-harness';",
    '',
    `const scenario = ${scenarioExpression(test.script)};`,
  ];
  const imported = [
    "import { runScenario } from 'dsp-harness';",
    "import scenario from './scenario.ts';",
  ];
  const whole = fileOf(test, inline, scenarioBody(test));
  const fits = whole.trimEnd().split('\n').length <= linesMax;
  return fits ? whole : fileOf(test, imported, scenarioBody(test));
}

function fileOf(test: ScenarioTest, head: readonly string[], body: readonly string[]): string {
  const { script, settings, failure, summary, rate, runSeconds } = test;
  const title = sourceLiteral(`${settings.system!}: no ${script?.name ?? failure.finding}`);
  const minutes = Math.ceil((timeoutFactor * runsNeededAt(rate) * runSeconds) / 60);
  const symptom = visibleLine(redactor().text(withoutStep(summary)));
  return [
    `// Found by dsp: ${shortened(symptom, 160)}`,
    ...rateSentences(rate).map((line) => `// ${line}`),
    "import { expect, test } from 'vitest';",
    ...head,
    '',
    ...(test.ignoresOthers ? filterLines(failure) : []),
    `test(${title}, { timeout: ${Math.min(minutes * 60_000, timerMsMax)} }, async ({ signal }) => {`,
    ...body,
    '});',
    '',
  ].join('\n');
}

function filterLines({ finding, title }: TargetFailure): string[] {
  const titles = title === staleReadTitle ? [title, lostWrite] : [title];
  const hasTitle = title ? ` && ${sourceLiteral(titles)}.includes(found.title ?? '')` : '';
  return [
    '// The system has other failures too, which this test ignores.',
    'const stopsAt = (found: { kind: string; type: string; title?: string }) =>',
    `  found.kind !== 'note' && found.type === ${sourceLiteral(finding)}${hasTitle};`,
    '',
  ];
}

const scenarioBody = ({ settings, rate, ignoresOthers }: ScenarioTest): string[] => [
  '  const run = await runScenario(scenario, {',
  ...settingLines(settings, '    '),
  `    runs: ${runsNeededAt(rate)}, ${ignoresOthers ? 'stopsAt, ' : ''}signal,`,
  '  });',
  `  ${assertionOf(ignoresOthers)}`,
];

const stepBody = ({ settings, rate, ignoresOthers }: ScenarioTest): string[] => [
  `  for (let count = 0; count < ${runsNeededAt(rate)}; count++) {`,
  '    const run = await runTest({',
  ...settingLines(settings, '      '),
  "      nemesis: ['sweep'], signal,",
  '    });',
  ...(ignoresOthers ? ["    expect(run.verdict, run.summary).not.toBe('unknown');"] : []),
  `    ${assertionOf(ignoresOthers)}`,
  '  }',
];

const assertionOf = (ignoresOthers: boolean): string =>
  ignoresOthers
    ? 'expect(run.findings.filter(stopsAt), run.folder).toEqual([]);'
    : "expect(run.verdict, `${run.summary} (${run.folder})`).toBe('valid');";

function settingLines(settings: RunTestOptions, indent: string): string[] {
  const lines: string[] = [];
  for (const [key, value] of Object.entries(settings)) {
    const member = `${key}: ${sourceLiteral(value)},`;
    const fits = lines.length > 0 && lines.at(-1)!.length + member.length < columnsMax;
    lines.push(fits ? `${lines.pop()!} ${member}` : indent + member);
  }
  return lines;
}
