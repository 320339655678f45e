/**
 * Follows a tutorial in a new project. dsp is installed from the packed file, or with
 * `DSP_TEST_INSTALL=git` from a git URL.
 */
import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { gitUrlIn, packInto, pinVersions } from './npm.ts';
import { applyDiff, type Block, runLine } from './walkthrough.ts';

export interface FollowOptions {
  readonly envOf?: (command: string) => NodeJS.ProcessEnv;
  /** The part of an output's first line that every run prints. Defaults to the whole line. */
  readonly stablePartOf?: (line: string) => string;
}

const packedFile = './dsp-harness-*.tgz';

/** Creates the folder `project`, and runs a page's installation commands in it. */
export async function install(commands: readonly string[], project: string): Promise<void> {
  const method = process.env['DSP_TEST_INSTALL'] ?? 'pack';
  expect(['pack', 'git'], 'DSP_TEST_INSTALL').toContain(method);
  expect(commands.join('\n')).toContain(packedFile);
  mkdirSync(project);
  if (method === 'pack') await packInto(project);
  const source = method === 'git' ? await gitUrlIn(dirname(project)) : packedFile;
  pinVersions(project);
  for (const command of commands) await runLine(command.replace(packedFile, source), project);
}

/** Returns a copy beside the project. They share one installation through hard links. */
export async function copyProject(project: string, name: string): Promise<string> {
  const copy = join(dirname(project), name);
  cpSync(project, copy, { recursive: true, filter: (path) => !path.endsWith('node_modules') });
  await runLine(`cp -al node_modules ../${name}`, project);
  return copy;
}

/**
 * Runs the commands and applies the diffs. Apart from numbers, the first line of a quoted output
 * must be in the real output, and a quoted file must match the real file. Returns all output.
 */
export async function follow(
  blocks: readonly Block[],
  project: string,
  { envOf = () => ({}), stablePartOf = (line) => line }: FollowOptions = {},
): Promise<string> {
  const outputs: string[] = [];
  for (const { language, lines } of blocks) {
    if (language === 'sh') {
      for (const line of lines) outputs.push(await runLine(line, project, envOf(line)));
    } else if (language === 'diff') {
      applyDiff(lines, project);
    } else if (language === 'text') {
      expectQuoted(stablePartOf(lines.find((line) => line.trim() !== '…')!), outputs.at(-1)!);
    } else {
      expectQuotedFile(lines, project);
    }
  }
  return outputs.join('\n');
}

/** For a verdict about a cluster, whose details depend on timing. */
export const firstClause = (line: string): string => line.split(/[,;] /, 1)[0]!;

/** The first line is a comment with the file's path. */
function expectQuotedFile([comment, ...lines]: readonly string[], project: string): void {
  const file = readFileSync(join(project, comment!.replace(/^(\/\/|#) /, '')), 'utf8');
  for (const line of lines) expectQuoted(line, file);
}

function expectQuoted(quote: string, original: string): void {
  for (const part of quote.split('…'))
    expect(withoutNumbers(original), original).toContain(withoutNumbers(part));
}

const withoutNumbers = (text: string): string => text.replaceAll(/\d[\d,.]*/g, 'N');
