/** Removes the paths of this machine from text that is read elsewhere. */
import { homedir, tmpdir } from 'node:os';

/** Not every string with slashes is a file: `/orders/7` and `/zookeeper/config` must stay. */
const usualRoots = [
  'tmp',
  'home',
  'root',
  'Users',
  'var',
  'private',
  'opt',
  'mnt',
  'srv',
  'builds',
  'workspace',
];

const absolutePath =
  /(?<![\w.~$*…}/-]|\b(?:GET|PUT|POST|PATCH|DELETE) )(?:file:\/\/)?(\/[^\s/'"`:,;()\\]+(?:\/[^\s/'"`:,;()\\]+)+)/g;

/** A node's data folder becomes `$DATA`, a path in the project relative, and any other `…/name`. */
export function withoutLocalPaths(text: string): string {
  const project = process.cwd();
  return text.replaceAll(absolutePath, (whole: string, path: string) => {
    const [, inData] = /\/nodes\/[^/]+\/data(\/.*|$)/.exec(path) ?? [];
    if (inData !== undefined) return `$DATA${inData}`;
    if (`${path}/`.startsWith(`${project}/`)) return `.${path.slice(project.length)}`;
    const [, root, ...names] = path.split('/');
    const ownRoots = [project, homedir(), tmpdir()].map((folder) => folder.split('/')[1]);
    if (![...usualRoots, ...ownRoots].includes(root)) return whole;
    // A library's source is known by its versioned folder, such as `redb-4.1.0/src/db.rs`.
    const versioned = names.findLastIndex((name) => /[-@]v?\d+\.\d+\.\d/.test(name));
    return `…/${names.slice(versioned).join('/')}`;
  });
}
