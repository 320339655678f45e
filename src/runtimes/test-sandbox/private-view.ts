/**
 * A view of this host's files in which every write goes to an overlay in memory. A user's scripts
 * keep state wherever they like, and neither the project nor a later run must see it.
 */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { homeFolder } from '../../core/host/home.ts';
import { isFolder, isWithin, realPath } from '../../core/host/paths.ts';
import { isPrivileged, userNamespaceFlags } from '../../core/host/privileges.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { holdNamespaces, inMountsOf } from '../supervisor/namespace-holder.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';

export interface PrivateView {
  /** A command prefix that enters the view, in the working folder. */
  readonly prefix: readonly string[];
  /** Where dsp can read the view. */
  readonly root: string;
}

export interface ViewSpec {
  readonly workingFolder: string;
  /** Prefixes that run before the view is built, and within it. */
  readonly outer: readonly string[];
  readonly inner: readonly string[];
}

/** The supervisor's temporary folder stays real. The view ends with the supervisor. */
export async function openPrivateView(
  { workingFolder, outer, inner }: ViewSpec,
  supervisor: Supervisor,
): Promise<PrivateView> {
  const shared = realPath(supervisor.temporaryFolder);
  const layers = join(shared, 'layers');
  mkdirSync(layers, { recursive: true });
  const script = viewScript(layers, shared, realPath(workingFolder));
  const prefix = [...outer, 'unshare', '--mount', ...userNamespaceFlags];
  const command = [...prefix, 'sh', '-ec', script, 'dsp', ...inner];
  const holder = await holdNamespaces(command, supervisor, 'private files of a command');
  if (typeof holder === 'string')
    throw environmentError(
      `cannot give the command a private copy of the files: ${holder.trim().split('\n')[0]}`,
      'that needs overlay mounts, and Linux 5.11 if you are not root; or use dsp container',
    );
  return { prefix: inMountsOf(holder.pid, workingFolder), root: `/proc/${holder.pid}/root` };
}

/**
 * `cover` mounts an overlay of a folder in the new root. `protect` falls back on a read-only mount,
 * for a file, or for a folder that has mounts of another user below it.
 */
const functions = `cover() {
  count=$((count + 1)); mkdir $count $count/upper $count/work; ln -s "$1" $count/lower
  chmod --reference="$1" $count/upper; chown --reference="$1" $count/upper 2>/dev/null || :
  mount -n -t overlay -o lowerdir=$count/lower,upperdir=$count/upper,workdir=$count/work${isPrivileged ? '' : ',userxattr'} dsp "root$1"
}
protect() {
  cover "$1" 2>/dev/null || { mount -n --rbind "$1" "root$1" && mount -n -o remount,bind,ro "root$1"; } 2>/dev/null || :
}`;

const kernelFolders = ['/proc', '/sys', '/dev'];

function viewScript(layers: string, shared: string, workingFolder: string): string {
  const lines: string[][] = [
    ['mount', '-n', '-t', 'tmpfs', 'dsp', layers],
    ['cd', layers],
    ['mkdir', 'root'],
    ...(isPrivileged ? everyMount() : foldersOfUser(workingFolder)),
    ['mount', '-n', '--bind', shared, `root${shared}`],
    ['cd', 'root'],
  ];
  const enter = '(PATH=$PATH:/usr/sbin:/sbin; pivot_root . .); umount -n -l .; cd /; exec "$@"';
  return [functions, ...lines.map(commandLine), enter].join('\n');
}

/** Root can write anywhere. The mounts of containers and of dsp's disks must not be kept busy. */
function everyMount(): string[][] {
  const omitted = [...kernelFolders, '/var/lib/docker', '/var/lib/containers'];
  const points = mountsOfHost()
    .filter(({ type, source }) => type !== 'nsfs' && type !== 'autofs' && source !== 'dsp')
    .map(({ point }) => point)
    .filter((point) => point !== '/' && !omitted.some((folder) => isWithin(point, folder)))
    .filter((point) => !point.startsWith('/run/') || isFolder(point));
  return [
    ['cover', '/'],
    ...kernelFolders.map((folder) => ['mount', '-n', '--rbind', folder, `root${folder}`]),
    ...[...new Set([...points, '/dev/shm'])].toSorted().map((point) => ['protect', point]),
  ];
}

/** Another user may not overlay `/`, and can write to few other places. */
function foldersOfUser(workingFolder: string): string[][] {
  const usual = [homeFolder(), tmpdir(), '/tmp', '/var/tmp', '/dev/shm'];
  const folders = [...usual, process.env['XDG_RUNTIME_DIR'] ?? '/tmp']
    .filter((folder) => folder !== '/' && isFolder(folder))
    .map(realPath);
  return [
    ['mount', '-n', '--rbind', '/', 'root'],
    ...[...new Set(folders)].toSorted().map((folder) => ['protect', folder]),
    ['cover', projectAround(workingFolder)],
  ];
}

/** A script in a subfolder may write to the rest of its repository. */
function projectAround(folder: string): string {
  for (let each = folder; each !== '/'; each = join(each, '..'))
    if (existsSync(join(each, '.git'))) return each;
  return folder;
}

/** See proc_pid_mountinfo(5). */
function mountsOfHost(): { point: string; type: string; source: string }[] {
  return readFileSync('/proc/self/mountinfo', 'utf8')
    .trim()
    .split('\n')
    .map((line) => {
      const [type = '', source = ''] = line.split(' - ')[1]!.split(' ');
      const point = line
        .split(' ')[4]!
        .replaceAll(/\\(\d{3})/g, (_, code: string) => String.fromCodePoint(parseInt(code, 8)));
      return { point, type, source };
    });
}
