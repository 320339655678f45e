/** Drafts the nodes of a cluster from what its start script was seen to do. */
import { basename } from 'node:path';
import {
  ancestorsOf,
  familyOf,
  type ObservedServer,
  type ObservedStart,
} from '../../../../core/model/observed-start.ts';
import type { Product } from '../../../../core/products/product.ts';
import { fillIn } from '../../scaffold.ts';
import { commentText, fieldName, type Literal, printLiteral, RawCode } from '../../typescript.ts';
import { guess, type NodesDraft, projectPathCode } from '../nodes-draft.ts';
import { productOfCommand, stockClientOf } from '../products.ts';
import { type Analysis, analysisOf } from './analysis.ts';
import { commandText, commonVariables } from './command-text.ts';
import { pathsOf } from './files.ts';
import { memberEntry, runToRepeat } from './members.ts';
import { portsOfRole } from './ports.ts';
import { calls, type ObservedRole, programOf } from './roles.ts';
import { observedRows } from './rows.ts';
import { secretsDraft } from './secrets-draft.ts';

type Fields = ReadonlyMap<string, Literal>;

export function observedNodes(start: ObservedStart, speaksGrpc: boolean): NodesDraft {
  const analysis = analysisOf(start);
  const { roles, clients, settings, setUp } = analysis;
  const members = new Map(roles.map((role) => [role, membersOf(role, analysis, speaksGrpc)]));
  const entries = members
    .values()
    .flatMap((each) => each.values())
    .toArray();
  const withData = entries.filter((fields) => fields.has('data'));
  const hasData = withData.length > 0 && withData.every((fields) => fields.has('initialData'));
  const job = setUp.obstacle === undefined ? jobOf(analysis) : undefined;
  const results = setUp.obstacle === undefined ? [] : resultsOfSetUp(analysis);
  const roleLines = [
    ...Array.from(members, ([role, each]) =>
      callLines(role.name, 'localCluster', each, optionsOf(role, analysis)),
    ),
    job ? callLines('set-up', 'localJob', ...job) : [],
  ].flat();
  const from = commentText(analysis.references.commandLine(start.command));
  const folders = [...analysis.data.values()].flatMap((each) =>
    each.folders.concat(each.hostFolders),
  );
  const { rows, ...secrets } = secretsDraft(analysis, [...folders, ...analysis.saved.paths]);
  const hasSeveralPorts = entries.some((fields) => fields.has('peers'));
  const front = [...clients.members.values()];
  const product = productOf(front[0]!);
  // A variant is recognised by a program at the start of a line.
  const allSettings = [programOf(front[0]!), ...settings.values()].join('\n');
  const stockName = stockClientOf(product, allSettings);
  return {
    from,
    lines: [
      `// As observed in: ${from}`,
      ...(hasSeveralPorts ? [guess('which port of each member serves clients')] : []),
      ...obstacleLines(analysis, hasData),
      'roles: {',
      ...roleLines.map((line) => `  ${line}`),
      '},',
      ...(roles.length > 1
        ? [`clients: ${printLiteral(clients.name)}, ${guess('the role that clients use')}`]
        : []),
    ],
    imports: ['localCluster', ...(job ? ['localJob'] : [])],
    rows: [...observedRows({ ...analysis, hasJob: job !== undefined, hasData, results }), ...rows],
    ...secrets,
    usesDocker: false,
    product,
    settings: allSettings,
    serverSettings: front.map((server) => settings.get(server)!),
    serverPrograms: front.map(programOf),
    stockClient: stockName && { name: stockName, settings: new Map() },
  };
}

/** A server in Java is recognised by the script that has started it. */
const productOf = ({ run }: ObservedServer): Product | undefined =>
  [run, ...ancestorsOf(run)]
    .map(({ program, words }) =>
      productOfCommand([basename(program), ...words.slice(1, 2)].join(' ')),
    )
    .find(Boolean);

function membersOf(
  role: ObservedRole,
  analysis: Analysis,
  speaksGrpc: boolean,
): Map<string, Fields> {
  const { start, settings, data, setUp } = analysis;
  const servers = [...role.members.values()];
  const ports = portsOfRole(
    new Map(servers.map((each) => [each, settings.get(each)!])),
    start,
    speaksGrpc,
  );
  const common = commonVariables(
    servers.map((server) => runToRepeat(server, analysis)),
    analysis,
  );
  const entries = Array.from(role.members, ([name, server]): [string, Fields] => {
    const earlier = [...role.members].filter(([, other]) => follows(server, other, analysis));
    const facts = {
      name,
      server,
      command: commandText({ ...runToRepeat(server, analysis), input: '' }, common, analysis),
      ports: ports.get(server)!,
      data: data.get(server)!,
      earlier: earlier.map(([other]) => other),
      keepsData: setUp.obstacle !== undefined,
    };
    return [name, memberEntry(facts, analysis)];
  });
  return new Map(entries);
}

/** Whether the script let `earlier` listen first, and `server` is told to call it. */
const follows = (
  server: ObservedServer,
  earlier: ObservedServer,
  { settings }: Analysis,
): boolean =>
  calls(server, earlier) &&
  earlier.ports.some(
    ({ port, boundAt }) =>
      boundAt < server.run.startedAt && settings.get(server)!.includes(String(port)),
  );

function optionsOf(role: ObservedRole, analysis: Analysis): Fields {
  const servers = [...role.members.values()];
  const runs = servers.map((server) => runToRepeat(server, analysis));
  const options = commonOptions(commonVariables(runs, analysis), analysis);
  const folders = servers.flatMap((server) => analysis.data.get(server)!.hostFolders);
  const paths = [...new Set(folders)].map((folder) => analysis.references.pathText(folder));
  if (paths.length > 0) options.set('privateFolders', paths);
  if (servers.some(({ isDaemon }) => isDaemon)) options.set('daemon', true);
  return options;
}

function commonOptions(
  variables: ReadonlyMap<string, string>,
  { saved, references }: Analysis,
): Map<string, Literal> {
  const options = new Map<string, Literal>([['folder', new RawCode(projectPathCode('.'))]]);
  if (saved.needsAlias) options.set('folderAlias', saved.alias());
  if (variables.size > 0) options.set('environment', variables);
  if (references.secrets.size > 0) options.set('secrets', new RawCode('secretSources'));
  return options;
}

function jobOf(analysis: Analysis): [job: Fields, options: Fields] | undefined {
  const { start, saved, setUp, roles } = analysis;
  if (setUp.commands.length === 0) return undefined;
  const common = commonVariables(setUp.commands, analysis);
  const lines = setUp.commands.map((run) => commandText(run, common, analysis));
  // A loop that polls repeats its one or two commands.
  const commands = lines.filter(
    (line, at) =>
      line !== lines[at - 1] &&
      !(
        line === lines[at - 2] &&
        (lines[at - 1] === lines[at - 3] || lines[at - 1]!.startsWith('sleep '))
      ),
  );
  const inputs = saved.inputsOf(setUp.commands.flatMap((run) => familyOf(run, start.runs)));
  const files = saved.filesFor(inputs, []);
  const job = new Map<string, Literal>([
    ['commands', commands],
    ['dependsOn', roles.map(({ name }) => name)],
  ]);
  if (files.size > 0) job.set('files', files);
  return [job, commonOptions(common, analysis)];
}

/** A client may need what the set-up has written, such as the keys of the user that it made. */
function resultsOfSetUp({ start, files, saved, references, setUp }: Analysis): string[] {
  const runs = setUp.commands.flatMap((run) => familyOf(run, start.runs));
  return [...pathsOf(runs, 'written')]
    .filter(
      (path) =>
        files.text(path) !== '' && !/\/\.[^/]*(\/|$)/.test(references.pathText(path).slice(1)),
    )
    .slice(0, resultsMax)
    .map((path) => saved.save(path));
}

const resultsMax = 5;

function obstacleLines({ setUp: { obstacle }, origins }: Analysis, hasData: boolean): string[] {
  if (obstacle === undefined) return [];
  const reason = `// The set-up cannot be repeated: ${commentText(origins.maskedForFile(obstacle))}.`;
  return hasData
    ? [
        reason,
        '// So the nodes begin with the data that it left. To renew that, run dsp init again.',
      ]
    : [
        reason,
        fillIn('write it as `setUp` or as a `localJob`, because its data could not be kept'),
      ];
}

const callLines = (role: string, call: string, first: Fields, options: Fields): string[] =>
  `${fieldName(role)}: ${call}(${printLiteral(first, '', 0)}, ${printLiteral(options)}),`.split(
    '\n',
  );
