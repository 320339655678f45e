/** The tables of what the examples have shown, as `npm run examples -- --write` measured it. */
import { readExamples, type ExampleFinding } from '../../src/cli/init/examples.ts';

type Row = readonly string[];

interface Measured {
  readonly example: string;
  readonly finding: ExampleFinding;
}

const header: Row = [
  'system',
  'what goes wrong',
  'source',
  'unsafe setting',
  'safe setting',
  'seconds until found',
];

/** A finding without a source is planted, and says nothing about the server. */
const measured: readonly Measured[] = [
  ...readExamples(new URL('../../examples/', import.meta.url)),
].flatMap(([example, findings]) =>
  findings
    .filter((finding) => finding.measured !== undefined && finding.source !== undefined)
    .map((finding) => ({ example, finding })),
);

/** Everything, for docs/internals/cases.md. */
export const trackRecord = (): readonly Row[] => [
  header,
  ...measured.map(rowFrom('../../examples/')),
];

/** What was found soonest, one finding of each of five systems, for the README. */
export const highlights = (): readonly Row[] => {
  const soonest = measured.toSorted((a, b) => secondsOf(a) - secondsOf(b));
  const servers = soonest.map(({ finding }) => finding.server);
  const firstOfEach = soonest.filter(({ finding }, at) => servers.indexOf(finding.server) === at);
  return [header, ...firstOfEach.slice(0, 5).map(rowFrom('examples/'))];
};

const secondsOf = ({ finding }: Measured): number => finding.measured!.seconds;

const rowFrom =
  (examples: string) =>
  ({ example, finding: { server, finding, source, unsafe, safe, measured } }: Measured): Row => [
    `[${server} ${measured!.version}](${examples}${example})`,
    finding,
    `[${new URL(source!).hostname.replace('www.', '')}](${source})`,
    unsafe.setting,
    safe.setting,
    String(measured!.seconds),
  ];
