/** The tables of applications in docs/internals/cases.md. */
import type { Application, Case } from './manifest.ts';

type Row = readonly string[];

/** Published bugs come first. */
export const defectsTable = (applications: readonly Application[]): readonly Row[] => [
  ['application', 'requests', 'outcome', 'upstream report'],
  ...casesOf(applications)
    .filter(([, { finding }]) => finding !== undefined)
    .toSorted(([, a], [, b]) => Number(a.report === undefined) - Number(b.report === undefined))
    .map(([application, testCase]) => rowOf(application, testCase).concat(upstreamOf(testCase))),
];

export const passesTable = (applications: readonly Application[]): readonly Row[] => [
  ['application', 'requests', 'outcome'],
  ...casesOf(applications)
    .filter(([, { finding }]) => finding === undefined)
    .map(([application, testCase]) => rowOf(application, testCase)),
];

const casesOf = (applications: readonly Application[]): readonly (readonly [Application, Case])[] =>
  applications.flatMap((each) => each.cases.map((testCase) => [each, testCase] as const));

function rowOf({ name, title }: Application, testCase: Case): Row {
  const { version, requests, outcome, finding, exitStatus } = testCase;
  return [
    `[${title} ${version}](../../examples/applications/${name})`,
    requests,
    finding !== undefined && exitStatus === 0 ? `**Warning:** ${outcome}` : outcome,
  ];
}

function upstreamOf({ report, fixedVersion }: Case): string {
  const link = report === undefined ? 'none known' : `[report](${report})`;
  return fixedVersion === undefined ? link : `${link}, fixed in ${fixedVersion}`;
}
