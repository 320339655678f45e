/** The commands of a start script that run a server in a container. */
import { quoted } from '../../../core/text/shell-quoting.ts';
import type { ContainerStart, NodeStart } from '../../../runtimes/disks/node-start.ts';
import { emptyFolderCommand, sourceOf } from './mount-sources.ts';
import type { ScriptWords } from './words.ts';

export function containerCommands(
  { mounts, workingFolder, temporaryFolder }: NodeStart,
  { image, hostname, user }: ContainerStart,
  words: ScriptWords,
): string[] {
  const preparations = mounts.map((mount, index) => {
    const source = sourceOf(mount, index);
    // Docker would create a missing source on the host.
    if (mount.content === 'read-only') return `ls -d ${source} >/dev/null`;
    if (mount.content === 'copy') return `cp -aH ${quoted(mount.source)} ${source}`;
    return emptyFolderCommand(source);
  });
  const volumes = mounts.map((mount, index) => {
    const target = mount.content === 'read-only' ? `${mount.target}:ro` : mount.target;
    return `--volume ${sourceOf(mount, index)}:${quoted(target)}`;
  });
  const [program = "''", ...leading] = words.entrypoint ?? [];
  const run = [
    'exec docker run --rm',
    '--user "$RUN_AS"',
    `--hostname ${quoted(hostname)}`,
    `--tmpfs ${quoted(temporaryFolder)}:mode=1777`,
    ...volumes,
    ...(workingFolder === undefined ? [] : [`--workdir ${quoted(workingFolder)}`]),
    ...words.variables.map((variable) => `--env ${variable}`),
    ...(words.entrypoint ? [`--entrypoint ${program}`] : []),
    [quoted(image), ...leading, ...words.command].join(' '),
  ];
  return [
    ...preparations,
    // An empty user is the image's own.
    `RUN_AS=${quoted(user ?? '')}`,
    '[ "$USER_ID" = 0 ] || RUN_AS=$USER_ID:$GROUP_ID',
    run.join(' \\\n    '),
  ];
}
