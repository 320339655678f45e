/**
 * Finds the command lines that start a cluster on one machine: in a Procfile, a README or a script.
 */
import { basename, join } from 'node:path';
import {
  procfilePort,
  readProcfile,
  variablesBeside,
} from '../../../../compose/procfile/local-cluster.ts';
import { logicalLines } from '../../../../compose/procfile/procfile.ts';
import { DspError } from '../../../../core/errors.ts';
import { shellWords } from '../../../../core/text/shell-words.ts';
import { depthOf, type ProjectTree } from '../../project-tree.ts';
import { memberPortsOf } from './member-ports.ts';

export interface MemberCommand {
  readonly name: string;
  readonly line: string;
  readonly words: readonly string[];
}

export interface MemberCommands {
  readonly file: string;
  readonly isProcfile: boolean;
  readonly members: readonly MemberCommand[];
  /** The Procfile's other lines. */
  readonly others: readonly MemberCommand[];
}

/** Shallowest first. */
export const procfilesIn = (tree: ProjectTree): string[] =>
  tree.matching(/(^|[/.])procfile([._-][\w.-]+)?$/i).filter((file) => depthOf(file) <= 3);

/** The largest set of lines that start the same program. Throws if the file cannot be read. */
export function membersInProcfile(root: string, file: string): MemberCommands {
  const lines = readProcfile(join(root, file));
  const variables = variablesBeside(join(root, file));
  const all = Array.from(lines, ([name, line]): MemberCommand => {
    const known = new Map(
      Object.entries({ ...variables, PORT: String(procfilePort(name, lines)) }),
    );
    // Only numbers and addresses are expanded, so no secret of `.env` can reach the configuration.
    const expanded = line.replaceAll(/\$\{?(\w+)\}?/g, (text, variable: string) =>
      /(^|:)\d+$/.test(known.get(variable) ?? '') ? known.get(variable)! : text,
    );
    return { name, line, words: wordsOf(expanded) };
  });
  const [members = []] = [...Map.groupBy(all, ({ words }) => programOf(words)).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  return { file, isProcfile: true, members, others: all.filter((each) => !members.includes(each)) };
}

const documents = /(^|\/)(readme(\.\w+)?|[\w-]*(cluster|start|run)[\w-]*\.sh)$/i;
const documentsMax = 20;
const membersMax = 7;
const lineLengthMax = 2000;

/** Lines of a README or a script that start the same program at three or more sets of ports. */
export function membersInDocuments(tree: ProjectTree): MemberCommands | undefined {
  for (const file of tree
    .matching(documents)
    .filter((each) => depthOf(each) <= 2)
    .slice(0, documentsMax)) {
    const commands = logicalLines(tree.read(file))
      .filter(({ line }) => line.length <= lineLengthMax)
      .map(({ line }) => bareCommand(line))
      .filter((line) => serverCommand.test(line) && !/\$(?!GOPATH|HOME)|[<|`]/.test(line))
      .map((line) => ({ name: '', line, words: wordsOf(line) }));
    for (const [program, group] of Map.groupBy(commands, ({ words }) => programOf(words))) {
      const members = otherProgram.test(program) ? undefined : firstCluster(group);
      if (members !== undefined) return { file, isProcfile: false, members, others: [] };
    }
  }
  return undefined;
}

/** Without a prompt, a comment, a redirection of its output or a final `&`. */
const bareCommand = (line: string): string =>
  line
    .replace(/^([$>%] +)?(nohup )?/, '')
    .replace(/\s(#|[\d&]?>).*$|&$/, '')
    .trim();

const serverCommand =
  /^(\w+=\S* +)*([\w$~.-]*\/\S+|go|cargo|java|python3?|node|npm|dotnet|[a-z][\w-]* +-\S+)( |$)/;
const otherProgram =
  /^(curl|wget|http|grpcurl|docker|kubectl|ssh|nc|ab|wrk)\b|cli(ent)?\b|ctl\b|bench/i;

/** The first run of lines in which each has ports that no other has. A README may show several. */
function firstCluster(commands: readonly MemberCommand[]): MemberCommand[] | undefined {
  const distinct = [...new Map(commands.map((each) => [each.line, each])).values()].slice(
    0,
    4 * membersMax,
  );
  for (const start of distinct.keys())
    for (let count = Math.min(membersMax, distinct.length - start); count >= 3; count--) {
      const members = distinct.slice(start, start + count);
      const ports = memberPortsOf(
        members.map(({ words }) => words),
        false,
      );
      if (ports.every((each) => each !== undefined && each.peers.length === ports[0]?.peers.length))
        return members.map(({ line, words }, index) => ({ name: `n${index + 1}`, line, words }));
    }
  return undefined;
}

/** The words of the line's last command. Empty for a line with an open quote. */
function wordsOf(line: string): string[] {
  try {
    const all = shellWords(line.replace(/\s#.*/, ''));
    const words = all.slice(all.findLastIndex((word) => /(&&|;)$/.test(word)) + 1);
    const end = words.findIndex((word) => /^([\d&]?>|\|)/.test(word));
    return end < 0 ? words : words.slice(0, end);
  } catch (thrown) {
    if (thrown instanceof DspError) return [];
    throw thrown;
  }
}

/** The words from the program on, without variables and wrappers. */
export const fromProgram = (words: readonly string[]): readonly string[] =>
  words.slice(
    Math.max(
      0,
      words.findIndex((word) => !/^(\w+=|env$|exec$)/.test(word)),
    ),
  );

/** The program with its subcommands or script, such as `etcd grpc-proxy` or `python3 kv.py`. */
function programOf(words: readonly string[]): string {
  const [program = '', ...rest] = fromProgram(words);
  const end = rest.findIndex(
    (word) =>
      !/^(-m|-jar|--bin|--example)$/.test(word) && /^-|\d|^.$|\.(conf|ya?ml|toml|json)$/.test(word),
  );
  return [basename(program), ...(end < 0 ? rest : rest.slice(0, end))].join(' ');
}
