/** The shell scripts that build and enter the views of `views.ts`. */
import { accessSync, constants, existsSync, globSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { homeFolder } from '../../core/host/home.ts';
import { isFolder, isWithin, realPath } from '../../core/host/paths.ts';
import { isPrivileged } from '../../core/host/privileges.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { mountsOfHost } from './host-mounts.ts';

export interface ViewLayout {
  /** An empty folder. Each view gets a numbered subfolder, with its `root`. */
  readonly layers: string;
  readonly count: number;
  readonly bytesMax: number;
  /** They are covered even if they are none of the usual places. */
  readonly workingFolders: readonly string[];
  /** Whether the script fails if a working folder can only be made read-only. */
  readonly mustBeWritable: boolean;
}

/** Only root may have `redirect_dir`, without which a folder of the host cannot be renamed. */
const overlayOption = isPrivileged ? 'redirect_dir=on' : 'userxattr';

/**
 * - `overlay FOLDER POINT` names the folder through a link, because commas and colons in its path
 *   would be taken for separators. The kernel creates work/work without permissions.
 * - `has_overlays` replaces a folder, which needs extended attributes in the current file system.
 *   A tmpfs has none for ordinary users before Linux 6.6.
 * - `protect` falls back on a read-only mount, for a file, or for a folder that has mounts of
 *   another user below it.
 */
const functions = `overlay() {
  count=$((count + 1)); mkdir $count $count/upper $count/work; ln -s "$1" $count/lower
  chmod --reference="$1" $count/upper; chown --reference="$1" $count/upper 2>/dev/null || :
  mount -n -t overlay -o lowerdir=$count/lower,upperdir=$count/upper,workdir=$count/work,${overlayOption} dsp "$2" &&
    chmod 700 $count/work/work
}
has_overlays() {
  mkdir -p trial/folder/inner && overlay "$PWD/trial" trial || return
  rm -r trial/folder && mkdir trial/folder; status=$?
  umount -n trial; return $status
}
cover() { [ -z "$lacks_overlays" ] && overlay "$1" "root$1"; }
freeze() { [ ! -e "root$1" ] || mount -n -o remount,bind,ro "root$1" || [ ! -w "root$1" ]; }
protect() { cover "$1" 2>/dev/null || { mount -n --rbind "$1" "root$1" && freeze "$1"; } 2>/dev/null || :; }`;

/** The layers are in memory, or else in the folder `$layers` itself. */
const choiceOfLayers = `mount -n -t tmpfs -o size=$size dsp "$layers"; cd "$layers"
has_overlays 2>/dev/null || {
  cd /; umount -n -l "$layers"; cd "$layers"
  has_overlays 2>/dev/null || lacks_overlays=1
}`;

/** Builds the views in a new mount namespace, and runs its arguments. */
export function buildScript(layout: ViewLayout): string {
  const { layers, count, bytesMax, workingFolders, mustBeWritable } = layout;
  const projects = [...new Set(workingFolders.map(realPath).map(projectAround))];
  const mounts = isPrivileged ? everyMount() : foldersOfUser(projects);
  const required = (mustBeWritable ? projects : []).map(
    (project) => `[ -w ${commandLine([`root${project}`])} ] || { echo "$why" >&2; exit 1; }`,
  );
  return [
    `layers=${commandLine([layers])} size=${bytesMax} lacks_overlays=`,
    "why='no overlay of the project can be mounted in which folders can be replaced'",
    functions,
    choiceOfLayers,
    `for view in $(seq ${count}); do mkdir -p "$layers/view-$view/root"; cd "$layers/view-$view"`,
    ...mounts,
    ...required,
    'done',
    'cd /; exec "$@"',
  ].join('\n');
}

export const rootOfView = (layers: string, index: number): string =>
  join(layers, `view-${index + 1}`, 'root');

/**
 * Makes the view `$0` the root of the current mount namespace, with the real paths before `--` on
 * top, and runs the rest. Unlike after `chroot`, a program can still create a user namespace.
 */
export const enterScript = `cwd=$(pwd -P) searched=$PATH PATH=$PATH:/usr/bin:/bin:/usr/sbin:/sbin
mount -n --rbind "$0" "$0"
while [ "$1" != -- ]; do
  [ ! -d "$1" ] || [ -d "$0$1" ] || mkdir -p "$0$1"
  [ ! -e "$1" ] || mount -n --rbind "$1" "$0$1"
  shift
done
shift
cd "$0"; pivot_root . .; umount -n -l .
cd "$cwd"; PATH=$searched
exec "$@"`;

const kernelFolders = ['/proc', '/sys', '/dev'];

const call = (name: string, path: string): string => commandLine([name, path]);

/** Root can write anywhere. The mounts of containers and of dsp's disks must not be kept busy. */
function everyMount(): string[] {
  const omitted = [...kernelFolders, '/var/lib/docker', '/var/lib/containers'];
  const points = mountsOfHost()
    .filter(({ type, source }) => type !== 'nsfs' && type !== 'autofs' && source !== 'dsp')
    .map(({ point }) => point)
    .filter((point) => point !== '/' && !omitted.some((folder) => isWithin(point, folder)))
    .filter((point) => !point.startsWith('/run/') || isFolder(point));
  return [
    'cover / 2>/dev/null || { mount -n --bind / root; freeze /; }',
    ...kernelFolders.map((folder) => `mount -n --rbind ${folder} root${folder}`),
    ...[...new Set([...points, '/dev/shm'])].toSorted().map((point) => call('protect', point)),
  ];
}

/** Another user may not overlay `/`. All is read-only, and the user's own places are covered. */
function foldersOfUser(projects: readonly string[]): string[] {
  const points = mountsOfHost()
    .filter(({ point, isWritable }) => isWritable && !isOfKernel(point))
    .filter(({ type }) => type !== 'nsfs' && type !== 'autofs')
    .map(({ point }) => point);
  const usual = [homeFolder(), tmpdir(), '/tmp', '/var/tmp', '/dev/shm', ...projects];
  const writable = [...points, ...globSync(['/*', '/{opt,srv,mnt,var,usr/local}/*'])]
    .filter((path) => !isOfKernel(path))
    .filter(isWritableFolder);
  const folders = [...usual.filter(isFolder), ...writable].map(realPath);
  return [
    'mount -n --rbind / root',
    ...[...new Set(points)].map((point) => call('freeze', point)),
    ...[...new Set(folders)]
      .filter((folder) => folder !== '/')
      .toSorted()
      .map((folder) => call('protect', folder)),
  ];
}

const isOfKernel = (path: string): boolean => kernelFolders.some((each) => isWithin(path, each));

function isWritableFolder(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return isFolder(path);
  } catch {
    return false;
  }
}

/** A script in a subfolder may write to the rest of its repository. */
function projectAround(folder: string): string {
  for (let each = folder; each !== '/'; each = join(each, '..'))
    if (existsSync(join(each, '.git'))) return each;
  return folder;
}
