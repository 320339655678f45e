/**
 * The commands of a start script that run a server as a process. One with mounts expects its files
 * at fixed paths, where the user's real data may be. So it gets its own root in a mount namespace,
 * as in the run (`src/runtimes/files/node-root.ts`), and the host's files stay as they are.
 */
import { isWithin } from '../../../core/host/paths.ts';
import { quoted } from '../../../core/text/shell-quoting.ts';
import type { NodeStart, StartMount } from '../../../runtimes/disks/node-start.ts';
import { emptyFolderCommand, sourceOf } from './mount-sources.ts';
import type { ScriptWords } from './words.ts';

export function processCommands(start: NodeStart, words: ScriptWords): string[] {
  const { mounts, workingFolder = '.' } = start;
  const folder = quoted(workingFolder);
  const files = words.temporaryFiles.map(
    ([name, content]) => `printf %s ${content} >"$TEMPORARY"/${name}`,
  );
  const run = ['env', ...words.variables, words.command.join(' ')].join(' \\\n    ');
  if (mounts.length === 0)
    return [...files, `if [ -d ${folder} ]; then cd ${folder}; fi`, `exec ${run}`];
  return [
    ...files,
    'new_root',
    ...mountCommands(mounts),
    `exec unshare $AS_USER --root="$ROOT" --wd=${folder} ${run}`,
  ];
}

function mountCommands(mounts: readonly StartMount[]): string[] {
  // An outer mount would hide an inner one that came before it.
  const sorted = mounts.toSorted((a, b) => a.target.length - b.target.length);
  const commands: string[] = [];
  for (const [index, mount] of sorted.entries()) {
    const source = sourceOf(mount, index);
    const isInner = sorted.slice(0, index).some(({ target }) => isWithin(mount.target, target));
    commands.push(
      'source' in mount ? `copy ${quoted(mount.source)} ${source}` : emptyFolderCommand(source),
    );
    if (!isInner) commands.push(`make_room ${quoted(mount.target)}`);
    commands.push(`bind ${source} ${quoted(mount.target)}`);
  }
  return commands;
}

/** Precedes all other commands, if the server has mounts. */
export const namespacePreamble = `
# The server expects its files at fixed paths, so it gets its own root in a mount namespace.
if [ "$1" != --in-namespace ]; then
  [ "$USER_ID" = 0 ] || set -- --map-root-user
  exec unshare --mount "$@" sh "$0" --in-namespace "$USER_ID" "$GROUP_ID"
fi
USER_ID=$2 GROUP_ID=$3 AS_USER=
[ "$USER_ID" = 0 ] || AS_USER="--map-user=$USER_ID --map-group=$GROUP_ID"

new_root() {
  PRIVATE=$(mktemp -d)
  ROOT=$PRIVATE/root
  mount -n -t tmpfs --make-unbindable none "$PRIVATE"
  mkdir "$ROOT"
  mount -n --rbind / "$ROOT"
}

# Replaces the nearest existing parent of a missing path with a private folder of the same entries.
make_room() {
  parent=$ROOT$(realpath -m "$1")
  if [ -e "$parent" ]; then return; fi
  until [ -e "$parent" ]; do parent=\${parent%/*}; done
  stand_in=$(mktemp -d -p "$PRIVATE")
  mount -n -t tmpfs -o mode="$(stat -c %a "$parent")" none "$stand_in"
  for entry in "$parent"/* "$parent"/.[!.]*; do
    point=$stand_in/\${entry##*/}
    if [ -L "$entry" ]; then cp -P "$entry" "$point"
    elif [ -d "$entry" ]; then mkdir "$point"; mount -n --rbind "$entry" "$point" || :
    elif [ -e "$entry" ]; then : >"$point"; mount -n --bind "$entry" "$point" || :
    fi
  done
  mount -n --move "$stand_in" "$parent"
}

# An overlay is much faster than a copy, where the host allows one.
copy() {
  mkdir "$2" "$2.upper" "$2.work"
  layers="lowerdir=$1,upperdir=$2.upper,workdir=$2.work\${AS_USER:+,userxattr}"
  if mount -n -t overlay -o "$layers" none "$2" 2>/dev/null; then chmod 700 "$2.work"/*
  else rmdir "$2"; cp -aH --no-preserve=ownership "$1" "$2"
  fi
}

bind() {
  point=$(realpath -m "$ROOT$(realpath -m "$2")")
  case $point in "$ROOT"/*) ;; *) echo "warning: $2 is a link, and is not mounted" >&2; return ;; esac
  if [ -d "$1" ]; then mkdir -p "$point"; else mkdir -p "\${point%/*}"; [ -e "$point" ] || : >"$point"; fi
  mount -n --rbind "$1" "$point"
}`;
