/**
 * Chooses the Node.js of a CI job: the project's own, for which its packages are compiled and on
 * which its servers run. dsp fetches a newer one for itself.
 */
import { join, relative } from 'node:path';
import { fieldsOfManifest } from './package-json.ts';
import { foldersUp, objectFields, readProjectFile } from './project-files.ts';

export interface ProjectNode {
  readonly major: number;
  /** The file that pins it, relative to the root of the repository. setup-node can read it. */
  readonly file?: string;
}

const defaultMajor = 26;

/** Each returns the version that such a file pins. The first file that has one counts. */
const versionFiles: Readonly<Record<string, (text: string) => string | undefined>> = {
  '.nvmrc': (text) => /^[^#\s]+/m.exec(text)?.[0],
  '.node-version': (text) => /^[^#\s]+/m.exec(text)?.[0],
  '.tool-versions': (text) => /^node(?:js)?\s+(\S+)/m.exec(text)?.[1],
  'package.json'(text) {
    const { volta, engines } = fieldsOfManifest(text);
    const version = objectFields(volta)['node'] ?? objectFields(engines)['node'];
    // `>=18` and `20 || 22` do not say which version the team uses.
    return typeof version === 'string' && !/^>[^<]*$|\||^\*/.test(version) ? version : undefined;
  },
};

/**
 * Without a pinned version, a Node.js project gets the one on which its package manager runs now.
 * npm, pnpm and Yarn name that in `userAgent`.
 */
export function projectNode(
  root: string,
  folder: string,
  userAgent: string = process.env['npm_config_user_agent'] ?? '',
): ProjectNode {
  const running = Number(/\bnode\/v(\d+)/.exec(userAgent)?.[1] ?? defaultMajor);
  let hasPackage = false;
  for (const each of foldersUp(join(root, folder), root)) {
    for (const [name, versionIn] of Object.entries(versionFiles)) {
      const text = readProjectFile(join(each, name));
      if (text === undefined) continue;
      hasPackage ||= name === 'package.json';
      const version = versionIn(text);
      if (version === undefined) continue;
      // An alias such as `lts/jod` has no number.
      const major = Number(/^[>=^~v ]*(\d+)/.exec(version)?.[1] ?? running);
      return { major, file: relative(root, join(each, name)) };
    }
  }
  return { major: hasPackage ? running : defaultMajor };
}
