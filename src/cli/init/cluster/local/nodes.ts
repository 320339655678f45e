/** Drafts the nodes of a cluster whose members are started by one command line each. */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Product } from '../../../../core/products/product.ts';
import { fillInMark } from '../../../../core/seams/client-bug.ts';
import { readProjectFile } from '../../project-files.ts';
import type { InitRow } from '../../row.ts';
import { fillIn } from '../../scaffold.ts';
import type { ProjectSurvey } from '../../survey.ts';
import { commentText, fieldName, type Literal, printLiteral } from '../../typescript.ts';
import { withoutComments } from '../comments.ts';
import { guess, type NodesDraft, projectPathCode } from '../nodes-draft.ts';
import { productOfCommand, stockClientOf } from '../products.ts';
import { fromProgram, type MemberCommand, type MemberCommands } from './member-commands.ts';
import { dataPathsOf } from './member-data.ts';
import { memberPortsOf } from './member-ports.ts';

export function localNodes(
  commands: MemberCommands,
  { tree, host }: ProjectSurvey,
  speaksGrpc: boolean,
): NodesDraft {
  const { file, members, others } = commands;
  const folder = dirname(file);
  const program = fromProgram(members[0]!.words);
  const product = productOfCommand(program.join(' '));
  const settings = members.map((member) =>
    withConfigFiles(member, join(tree.root, folder), product),
  );
  const ports = memberPortsOf(settings, speaksGrpc);
  const entries = members.map(({ name, line, words }, index) => {
    const otherWords = members.flatMap((other) => (other.name === name ? [] : other.words));
    const data = dataPathsOf(words, otherWords);
    const { client = 8001 + index, peers = [] } = ports[index] ?? {};
    const entry = new Map<string, Literal>([['client', client]]);
    if (peers.length > 0) entry.set('peers', peers);
    if (data.length > 0) entry.set('data', data.length === 1 ? data[0]! : data);
    if (joins(line) && !joins(members[0]!.line)) entry.set('dependsOn', [members[0]!.name]);
    const lacking = [
      ...(ports[index] ? [] : ['its ports']),
      ...(data.length > 0 ? [] : ['data, the folder that it writes to']),
    ];
    return `${fieldName(name)}: ${printLiteral(entry, '', Infinity)},${lacking.length > 0 ? ` ${fillIn(lacking.join(', and '))}` : ''}`;
  });
  const stockName = stockClientOf(product, settings.flat().join(' '));
  const rows: InitRow[] = [['role', `node (${members.length} nodes)`, program[0] ?? '']];
  const otherNames = others.map(({ name }) => name).join(', ');
  if (others.length > 0) rows.push(['excluded', otherNames, 'GUESS: not a member']);
  if (/^[\w.].*\//.test(program[0] ?? '') && !existsSync(join(tree.root, folder, program[0]!)))
    rows.push(['next', `build ${join(folder, program[0]!)}`, `${file} starts it`]);
  if (!host.isLinux) rows.push(['next', 'use Linux', 'servers run as processes only there']);
  const serverSettings = settings.map((words) => words.join(' '));
  return {
    from: file,
    lines: [
      guess(`from ${file}, the ports, and the data path that becomes each node's disk`),
      ...(others.length > 0
        ? [guess(`not members, so not started: ${commentText(otherNames)}`)]
        : []),
      ...roleLines(entries, `procfile: ${projectPathCode(file)}`),
    ],
    imports: ['localCluster'],
    rows,
    usesDocker: false,
    product,
    // A variant is recognised by a program at the start of a line.
    settings: [program[0], ...serverSettings].join('\n'),
    serverSettings,
    serverPrograms: members.map(flagReceiverOf),
    stockClient: stockName && { name: stockName, settings: new Map() },
  };
}

/** For a project whose files do not show how its members start. */
export function skeletonNodes({ findings, product }: ProjectSurvey): NodesDraft {
  const program = findings.command?.value.join(' ') ?? './my-server';
  const entries = [1, 2, 3].map((id) => {
    const command = printLiteral(`${program} ${fillInMark} --id ${id} --data $DATA_FOLDER`);
    return `n${id}: { command: ${command}, client: ${8000 + id}, peers: [${9000 + id}] },`;
  });
  return {
    from: 'no Compose file or Procfile of a cluster',
    lines: [
      fillIn('the commands that start a cluster on 127.0.0.1, and the ports at which each listens'),
      ...roleLines(entries, `folder: ${projectPathCode('.')}`),
    ],
    imports: ['localCluster'],
    rows: [],
    usesDocker: false,
    product: product?.value,
    images: product ? [product.name] : [],
    stockClient: undefined,
  };
}

/** Only a line with a single command gives an added argument to its first program. */
const flagReceiverOf = ({ line, words }: MemberCommand): string =>
  /[|;#]|(?<!>)&/.test(line) ? '' : basename(fromProgram(words)[0] ?? '');

const joins = (line: string): boolean => /join|\s-j\s|--(peer|seed|leader)\S*addr/i.test(line);

const roleLines = (entries: readonly string[], option: string): string[] => [
  'roles: {',
  '  node: localCluster({',
  ...entries.map((entry) => `    ${entry}`),
  `  }, { ${option} }),`,
  '},',
];

/** Adds the simple settings of the configuration files that the command names, as options. */
function withConfigFiles(
  { words }: MemberCommand,
  folder: string,
  product: Product | undefined,
): readonly string[] {
  const text = words
    .filter((word) => /\.(conf|cfg|ini|toml|ya?ml|json|properties)$/.test(word))
    .map((word) => join(folder, word.replace(/^.*=/, '')))
    .map((path) => withoutComments(readProjectFile(path) ?? '', [path], product))
    .join('\n');
  const settings = text.matchAll(/^[ \t"]*([a-z][\w.-]*)"?[ \t:=]+(.+)$/gim);
  return [
    ...words,
    ...settings.map(([, name, value]) => `--${name}=${value!.replaceAll(/["']|,$/g, '')}`),
  ];
}
