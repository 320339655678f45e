/**
 * A view shows this host's files, and keeps every write in overlays that end with the run. Users'
 * programs keep state wherever they like, and neither the host nor another cluster must see it.
 * `src/core/host/program-kinds.ts` says which programs get one.
 */
import { mkdirSync, mkdtempSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Confinement, unguarded } from '../../core/host/confinement.ts';
import { environmentError } from '../../core/errors.ts';
import { realPath } from '../../core/host/paths.ts';
import { isPrivileged, userNamespaceFlags } from '../../core/host/privileges.ts';
import { hasPrivateFiles, type ProgramKind } from '../../core/host/program-kinds.ts';
import { gainsPrivileges } from '../../core/host/program-state.ts';
import { holdNamespaces, inMountsOf } from '../supervisor/namespace-holder.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';
import { limitOfViews, type LimitWatch, watchLimit } from './view-limit.ts';
import { buildScript, enterScript, rootOfView } from './view-scripts.ts';

export interface ViewsSpec {
  /** Whose views they are, for messages, such as `the commands`. */
  readonly owner: string;
  /** One view for each. */
  readonly names: readonly string[];
  readonly workingFolders: readonly string[];
  /** The paths that stay real, besides the supervisor's temporary folder. */
  readonly real: readonly string[];
  /** A command prefix that enters the user namespace in which the views must be nested. */
  readonly outer?: readonly string[];
  /** On a host without overlays, all else is read-only instead of the views failing. */
  readonly mayBeReadOnly?: boolean;
}

export interface Views extends LimitWatch {
  /**
   * Enters the mount namespace with the views, by default in the folder in which the command was
   * started. The namespaces of mounts that the views must show are nested in it.
   */
  namespace(workingFolder?: string): readonly string[];
  /** Changes to a view, from that namespace or one nested in it. The program runs as its root. */
  enter(name: string): readonly string[];
}

/** The views end with the supervisor. Resolves with the reason if this host cannot have them. */
export async function openViews(spec: ViewsSpec, supervisor: Supervisor): Promise<Views | string> {
  const { owner, names, outer = [] } = spec;
  if (process.platform !== 'linux') return 'only Linux has mount namespaces';
  mkdirSync(supervisor.temporaryFolder, { recursive: true });
  const temporary = realPath(resolve(supervisor.temporaryFolder));
  // The folders of nodes are beside this one. The dot avoids a clash with a node's name.
  const layers = mkdtempSync(join(temporary, '.views-'));
  const limit = limitOfViews(names.length);
  const script = buildScript({
    layers,
    count: names.length,
    bytesMax: limit.hardBytes,
    workingFolders: spec.workingFolders.map((folder) => resolve(folder)),
    mustBeWritable: spec.mayBeReadOnly !== true,
  });
  const command = [...outer, ...inNewMounts, 'sh', '-ec', script, 'dsp'];
  const holder = await holdNamespaces(command, supervisor, `private files of ${owner}`);
  if (typeof holder === 'string') return holder.trim().split('\n')[0]!;
  // Shorter paths first, so that an outer mount does not hide an inner one.
  const real = [temporary, ...spec.real.map((path) => realPath(resolve(path)))].toSorted();
  return {
    ...watchLimit({ owner, layers, holder: holder.pid, limit }),
    namespace: (workingFolder) => inMountsOf(holder.pid, workingFolder),
    enter(name) {
      const root = rootOfView(layers, names.indexOf(name));
      return [...inNewMounts, 'sh', '-ec', enterScript, root, ...real, '--'];
    },
  };
}

/**
 * For programs that can also run without views, and then get a warning. Those that were written for
 * an image cannot: they write to paths such as /etc and /var/lib as if they owned them.
 */
export async function openViewsOrWarn(
  spec: Omit<ViewsSpec, 'mayBeReadOnly'> & { readonly isForImage?: boolean },
  supervisor: Supervisor,
  warn: ((line: string) => void) | undefined,
): Promise<Views | undefined> {
  const { owner, isForImage = false } = spec;
  const views = await openViews({ ...spec, mayBeReadOnly: isForImage }, supervisor);
  if (typeof views !== 'string') return views;
  if (isForImage)
    throw environmentError(
      `${owner} cannot be kept from this host's files: ${views}`,
      'use --runtime docker, or dsp container',
    );
  warn?.(realFilesText(owner, views));
  return undefined;
}

export const realFilesText = (owner: string, why: string): string =>
  `${owner} write to this host's real files, because it has no private copies (${why})`;

const inNewMounts = ['unshare', '--mount', ...userNamespaceFlags];

/**
 * Without privileges, mounts are made as root of a user namespace. This prefix then restores the
 * user's ids, because Chromium and PostgreSQL refuse to run as root.
 */
export const asCallingUser = (): readonly string[] =>
  isPrivileged || process.getuid!() === 0
    ? []
    : ['unshare', `--map-user=${process.getuid!()}`, `--map-group=${process.getgid!()}`, '--'];

export interface SharedViewSpec extends Pick<ViewsSpec, 'owner' | 'real'> {
  readonly kind: ProgramKind;
  readonly sharesHost?: boolean | undefined;
  readonly command: readonly string[];
  readonly workingFolder: string;
  readonly onFull: (error: unknown) => void;
  readonly warn?: ((line: string) => void) | undefined;
}

/** For programs in the host's network: they share a view, if their kind has one on this host. */
export async function confineToView(
  { kind, sharesHost, command, workingFolder, onFull, warn, ...spec }: SharedViewSpec,
  supervisor: Supervisor,
  resources: AsyncDisposableStack,
): Promise<Confinement> {
  const program = { command, workingFolder, environment: process.env };
  if (!hasPrivateFiles(kind, sharesHost) || gainsPrivileges(program)) return unguarded(kind);
  const wanted = { ...spec, names: [kind], workingFolders: [workingFolder] };
  const views = await openViewsOrWarn(wanted, supervisor, warn);
  if (views === undefined) return unguarded(kind);
  resources.use(views).full.addEventListener('abort', () => onFull(views.full.reason));
  const mounts = [...views.namespace(workingFolder), ...views.enter(kind), ...asCallingUser()];
  return { ...unguarded(kind), mounts };
}
