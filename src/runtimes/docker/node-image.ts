/**
 * The image of dsp's own nodes, built from node.Dockerfile: a base image with Node, and the code of
 * this dsp. Its tag is a digest of its entire content, so it is built once for each version of the
 * code, and never stale.
 */
import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { extname, join, relative, sep } from 'node:path';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { environmentError, harnessError } from '../../core/errors.ts';
import { daemonMessage, type Docker } from './daemon.ts';
import { awaitProgress, imageId, ensureImage } from './images.ts';

/** Where the image has dsp's code. */
const codeFolder = '/dsp';

/** The folder that holds `src` and `nodes`: the checkout, or `dist` in the package. */
const root = fileURLToPath(new URL('../../../', import.meta.url));
const dockerfile = fileURLToPath(new URL('./node.Dockerfile', import.meta.url));
const extension = extname(import.meta.url);
const folders = ['src', 'nodes'] as const;
/**
 * External packages that the code in the image imports, each with one of its modules, which is used
 * to locate it.
 */
const packages = {
  'pure-rand': 'pure-rand/generator/xoroshiro128plus',
  '@ioredis/commands': '@ioredis/commands',
  'http-parser-js': 'http-parser-js',
  // The built package has these in its own files.
  ...(extension === '.ts' && {
    '@exodus/bytes': '@exodus/bytes/encoding-lite.js',
    leven: 'leven',
    'lru-cache': 'lru-cache',
  }),
} as const;

/** The path of one of dsp's own modules in the image. */
export function pathInImage(module: URL): string {
  const path = relative(root, fileURLToPath(module));
  if (path.startsWith('..')) throw harnessError(`${module.href} is not part of dsp's own code`);
  return `${codeFolder}/${unixPath(path)}`;
}

/** Builds the image if necessary and returns its name. `user` is the nodes' `UID:GID`. */
export async function nodeImage(
  docker: Docker,
  base: string,
  user: string,
  hasFirewall = false,
): Promise<string> {
  const [baseId, context] = await Promise.all([ensureImage(docker, 'base', base), contextFiles()]);
  const tag = `dsp-node:${digestOf(context, baseId, user)}${hasFirewall ? '-nft' : ''}`;
  if ((await imageId(docker, tag)) === undefined)
    await build(docker, context, tag, { base, user, hasFirewall });
  return tag;
}

/** A Docker build context: file contents by path, in a fixed order. */
type Context = ReadonlyMap<string, Buffer | string>;

async function contextFiles(): Promise<Context> {
  const code = folders.map((folder) => filesUnder(join(root, folder), folder, isCode));
  const others = Object.entries(packages).map(([name, entry]) =>
    filesUnder(packageFolder(name, entry), `node_modules/${name}`, () => true),
  );
  const files = (await Promise.all([...code, ...others])).flat();
  return new Map<string, Buffer | string>([
    ['Dockerfile', await readFile(dockerfile)],
    ['package.json', '{"type":"module"}\n'],
    ...files.toSorted(([a], [b]) => (a < b ? -1 : 1)),
  ]);
}

const isCode = (path: string): boolean =>
  path.endsWith(extension) && !/\.(test|fixture|d)\.ts$/.test(path);

/** The folder of an installed package, wherever npm has put it. */
function packageFolder(name: string, entry: string): string {
  const file = fileURLToPath(import.meta.resolve(entry));
  const marker = join('node_modules', name);
  return file.slice(0, file.lastIndexOf(marker) + marker.length);
}

/** The files that the filter accepts, with their paths under `name` in the image. */
async function filesUnder(
  folder: string,
  name: string,
  isWanted: (path: string) => boolean,
): Promise<(readonly [path: string, content: Buffer])[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter(isWanted);
  return Promise.all(
    paths.map(
      async (path) =>
        [`${name}/${unixPath(relative(folder, path))}`, await readFile(path)] as const,
    ),
  );
}

const unixPath = (path: string): string => path.split(sep).join('/');

function digestOf(context: Context, baseId: string, user: string): string {
  const hash = createHash('sha256').update(baseId).update(user);
  for (const [path, content] of context) hash.update(`\0${path}\0`).update(content);
  return hash.digest('hex').slice(0, 16);
}

async function build(
  docker: Docker,
  context: Context,
  tag: string,
  { base, user, hasFirewall }: { base: string; user: string; hasFirewall: boolean },
): Promise<void> {
  // Imported here, because every run loads this module and few build an image.
  const { pack } = await import('tar-stream');
  const archive = pack();
  for (const [name, content] of context) archive.entry({ name }, content);
  archive.finalize();
  try {
    const buildargs = { BASE: base, USER_OF_NODES: user, HAS_FIREWALL: String(hasFirewall) };
    const options = { t: tag, buildargs, networkmode: 'host', forcerm: true };
    await awaitProgress(docker, await docker.buildImage(Readable.from(archive), options));
  } catch (cause) {
    throw environmentError(
      `the image of dsp's nodes cannot be built on ${base}: ${daemonMessage(cause)}`,
      `its base needs Node 26 and iproute2${hasFirewall ? ' with nftables,' : ''} or apt; --image base=IMAGE names another`,
      cause,
    );
  }
}
