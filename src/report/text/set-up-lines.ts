/** The part of a bug report that says what was tested, and how. */
import { tallyOf } from '../../core/findings/sweep-account.ts';
import { describeCluster } from '../../core/model/cluster-size.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { grouped } from '../../core/text/numbers.ts';
import { shortened } from '../../core/text/visible-text.ts';
import type { TestedSetUp } from '../brief/set-up.ts';
import { type JudgedRun, verdictWords } from './judged-run.ts';
import { codeBlock, markdownTable } from './markdown.ts';

export function setUpMarkdown(run: JudgedRun, { versions, starts, host }: TestedSetUp): string[] {
  const { plan, verdict } = run;
  const { isVirtual, usesImages } = traitsOf(plan.runtime);
  const realRuntime = usesImages ? 'in containers' : 'as processes';
  const rows = [
    ...versions.map(({ name, value }) => [name, value]),
    ...(versions.length === 0 ? [[plan.system, 'its version was not recorded']] : []),
    ['cluster', `${describeCluster(plan)}, ${isVirtual ? 'simulated' : realRuntime}`],
    ...(plan.bugs.length > 0 ? [['bugs planted', plan.bugs.join(', ')]] : []),
    ...loadRows(run),
    ['result', resultOf(run)],
    ['test tool', `dsp ${verdict.versions.dsp} on Node.js ${verdict.versions.node}`],
    ...(host === undefined ? [] : [['host', host]]),
  ];
  const commands = starts.map(({ node, command }) => `# ${node}\n${shortened(command, 1500)}`);
  return [
    '### Versions and set-up',
    'Found with dsp (`dsp-harness`), which provokes failures and races, and checks what clients observe. ' +
      'Times count from the start of the cluster. For a system that dsp does not include, its commands need the `dsp.config.ts` that defines the nodes and the client.',
    markdownTable(
      ['', ''],
      rows.map((row) => row.map((cell) => shortened(cell, 600))),
    ),
    ...(commands.length === 0
      ? []
      : [
          "The nodes were started like this, where `$DATA` is a node's data directory and `…` is left out:",
          codeBlock(commands.join('\n'), 'sh'),
        ]),
  ];
}

function loadRows({ plan, verdict: { counts, sweep = [], exploration } }: JudgedRun): string[][] {
  if (exploration) return [];
  return [
    ['load', `${grouped(counts.operations)} operations of the workload "${plan.workload}"`],
    ...(sweep.length > 0 ? [['test steps', tallyOf(sweep)]] : []),
  ];
}

const kindMeanings = {
  safety: 'something happened that never should',
  liveness: 'the system did not work in time',
};

const resultOf = ({ verdict }: JudgedRun): string =>
  [
    `${verdictWords(verdict)}: ${kindMeanings[verdict.kind ?? 'safety']}`,
    ...(verdict.interrupted ? ['the run was interrupted'] : []),
    ...(verdict.error === undefined ? [] : [`the test itself also failed: ${verdict.error}`]),
  ].join('; ');
