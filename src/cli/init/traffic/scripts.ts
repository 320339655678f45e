/** Finds the script of a package.json that runs a suite of tests against a running server. */
import { dirname } from 'node:path';
import { scriptsIn } from '../package-json.ts';
import type { ProjectTree } from '../project-tree.ts';
import { shellWord } from './suite.ts';

export interface TestPackage {
  readonly folder: string;
  readonly manifest: string;
  /** By name; only those that run to their end and start no server. */
  readonly scripts: ReadonlyMap<string, string>;
}

const startsServer =
  /\b(start-server-and-test|start-test|server-test|concurrently|run-p|docker|pm2|wait-on)\b|[^&>]&(?!&)/;
const isInteractive = /--(ui|watch\w*|debug|headed|inspect[\w-]*|update-snapshots)\b(?!=false)/;
/** A script that sets the address itself would override what dsp sets. */
const setsAddress = /\b\w*(URL|Url)=["']?http/;

/** The package that a file belongs to. Without a package.json, it is the project's folder. */
export function packageOf(tree: ProjectTree, file: string): TestPackage {
  const path = tree.nearest(dirname(file), /^package\.json$/) ?? 'package.json';
  const all = scriptsIn(tree.read(path));
  const usable = [...all].filter(([name, script]) => {
    const withHook = `${name} ${all.get(`pre${name}`) ?? ''} ${script}`;
    return ![startsServer, isInteractive, setsAddress].some((each) => each.test(withHook));
  });
  return { folder: dirname(path), manifest: tree.read(path), scripts: new Map(usable) };
}

/** The command for the script that fits and has the shortest name, which is the least special. */
export function scriptCommand(
  { scripts }: TestPackage,
  fits: (script: string, name: string) => boolean,
): string | undefined {
  const [name] =
    [...scripts]
      .filter(([each, script]) => fits(script, each))
      .toSorted(([a], [b]) => a.length - b.length)[0] ?? [];
  return name && (name === 'test' ? 'npm test' : `npm run ${shellWord(name)}`);
}

/** Matches the names of scripts, folders and files that usually hold tests of a running server. */
export const outerTestName =
  /(?<![a-z])(api|e2e|integration|acceptance|smoke|functional|system|http)(?![a-z])/i;
