/** The table of what the examples have shown, as `npm run examples -- --write` measured it. */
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

export const trackRecord = (): readonly Row[] => [header, ...measured.map(rowOf)];

function rowOf({
  example,
  finding: { server, finding, source, unsafe, safe, measured },
}: Measured): Row {
  return [
    `[${server} ${measured!.version}](../../examples/${example})`,
    finding,
    `[${new URL(source!).hostname.replace('www.', '')}](${source})`,
    unsafe.setting,
    safe.setting,
    String(measured!.seconds),
  ];
}
