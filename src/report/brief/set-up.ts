/** What was tested: versions and start commands, each from a record of the run. */
import type { Plan } from '../../core/model/plan.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { redactStored } from '../../redaction/records.ts';
import { quoted } from '../../core/text/shell-quoting.ts';
import { type RecordedLaunch, readLaunches } from '../../store/launches.ts';
import { timedLinesOf } from '../../store/timed-lines.ts';
import { logPathsIn } from './cluster-record.ts';

export interface TestedSetUp {
  /** For each role that has any, the evidence of its version. */
  readonly versions: readonly { readonly name: string; readonly value: string }[];
  readonly starts: readonly { readonly node: string; readonly command: string }[];
  readonly host: string | undefined;
}

const startsPerRoleMax = 3;

export function readSetUp(folder: string, plan: Plan): TestedSetUp {
  const { roles, nodes: all } = topologyOf(plan);
  const launches = new Map(all.map((node) => [node, readLaunches(folder, node)]));
  const versions = roles.flatMap(({ name, nodes }) => {
    const recorded = new Set(nodes.flatMap((node) => launches.get(node) ?? []).flatMap(evidenceIn));
    const value = [...recorded, ...loggedVersions(folder, nodes[0])].join('; ');
    return value === '' ? [] : { name: plan.roles ? name : plan.system, value };
  });
  const starts = roles
    .flatMap(({ nodes }) => nodes.slice(0, startsPerRoleMax))
    .flatMap((node) => (launches.get(node) ?? []).map((launch) => startOf(node, launch)));
  return redactStored({ versions, starts, host: [...launches.values()].flat()[0]?.host });
}

const evidenceIn = ({ version, image, digests, isNext }: RecordedLaunch): string[] => [
  ...(version === undefined ? [] : [`${version} (declared)`]),
  ...(image === undefined ? [] : [`image ${image}${isNext ? ' after the upgrade' : ''}`]),
  ...Object.entries(digests).map(([name, digest]) => `SHA-256 of ${name} is ${digest}`),
];

function startOf(
  node: string,
  { isNext, image, command, environment }: RecordedLaunch,
): TestedSetUp['starts'][number] {
  const variables = Object.entries(environment).map((variable) => variable.join('='));
  // The two variables must stay outside of quotes.
  const words = command.map((word) =>
    /^([\w./:=,-]|\$DATA|\$TMPDIR)+$/.test(word) ? word : quoted(word),
  );
  return {
    node: `${node}${isNext ? ' after the upgrade' : ''}${image === undefined ? '' : `, in a container of ${image}`}`,
    command: [...variables, ...words].join(' '),
  };
}

const bannerLinesMax = 400;
const quotesMax = 2;

/** `etcd-version":"3.5.5`, `Redis version=7.0.0`, `starting PostgreSQL 15.4`; but no IP address. */
const versionStatement =
  /\b(?:(?:[a-z][\w-]*[ ._-])?version["':= ]{1,4}|starting [a-z][\w-]* )v?\d+\.\d+(?:\.\d+)?(?!\.?\d)(?:-[a-z][\w.]*)?/gi;
const otherVersions = /^(os|go|cluster|protocol|tls|http|api|storage|by|for|from|to)[ ._-]/i;

/** Quotes the log, because a version in it may also be that of a library. */
function loggedVersions(folder: string, node: string | undefined): string[] {
  const statements = logPathsIn(folder)
    .filter((log) => log.node === node)
    .flatMap(({ path }) => timedLinesOf(path).take(bannerLinesMax).toArray())
    .flatMap(({ text }) => text.slice(0, 1000).match(versionStatement) ?? [])
    .filter((statement) => !otherVersions.test(statement))
    .map((statement) => statement.replaceAll(/["':= ]+/g, ' '));
  const byNumber = Map.groupBy(statements, (statement) => statement.split(' ').at(-1));
  const quotes = [...byNumber.values()].slice(0, quotesMax).map(([first]) => `"${first!}"`);
  return quotes.length === 0 ? [] : [`its log says ${quotes.join(' and ')}`];
}
