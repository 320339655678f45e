/** Writes the shell script that starts a server on its kept disk, without dsp. */
import { quoted } from '../../../core/text/shell-quoting.ts';
import { volumesFolder } from '../../../runtimes/disks/further-volumes.ts';
import type { NodeStart } from '../../../runtimes/disks/node-start.ts';
import type { KeptFiles } from '../kept-files.ts';
import { attributeCommands, entryCommands } from './attributes.ts';
import { containerCommands } from './container.ts';
import { namespacePreamble, processCommands } from './process.ts';
import { type ScriptWords, scriptWordsOf } from './words.ts';

/** The script belongs beside the folder `node`. */
export function startScript(node: string, start: NodeStart, files: KeptFiles): string {
  const words = scriptWordsOf(start);
  const { image } = files;
  const hasVolumes = image.entries.some(({ path }) => path === volumesFolder);
  // In a user namespace, copying another user's ownership is an error.
  const hasNamespace = start.container === undefined && start.mounts.length > 0;
  const copy = hasNamespace ? 'cp -a --no-preserve=ownership' : 'cp -a';
  const main = [
    ...words.required.map((name) => `: "\${${name}?set it as dsp.config.ts does}"`),
    ...warningsOf(start, files, words).map((line) => `echo ${quoted(`warning: ${line}`)} >&2`),
    'DATA=$(mktemp -d)',
    ...(start.mounts.length > 0 || hasVolumes ? ['MOUNTS=$(mktemp -d)'] : []),
    `${copy} "$(dirname "$0")"/${quoted(node)}/. "$DATA"`,
    'echo "the copy is in $DATA" >&2',
    ...(start.container ? [] : ['TEMPORARY=$(mktemp -d)', 'chmod 755 "$TEMPORARY"']),
    '(cd "$DATA"; restore_attributes)',
    ...(start.container
      ? containerCommands(start, start.container, words)
      : processCommands(start, words)),
  ];
  const attributes = [
    ...entryCommands([...image.entries, ...files.outwardLinks], words),
    // The server saw its further volumes elsewhere, and may reject them in its data folder.
    ...(hasVolumes ? [`mv ${volumesFolder} "$MOUNTS"`] : []),
    ...attributeCommands([{ ...image.root, kind: 'folder', path: '' }]),
  ];
  return [
    '#!/bin/sh',
    '# Starts the server on a copy of the folder beside this script, outside the isolation of a run.',
    "# Run it as root to restore the files' owners.",
    '# For a cluster, give each node its own address in HOST, and put their names into /etc/hosts.',
    'set -e',
    'HOST=${HOST:-127.0.0.1}',
    'USER_ID=$(id -u) GROUP_ID=$(id -g)',
    ...(hasNamespace ? [namespacePreamble] : []),
    ...shellFunction('main', main),
    '',
    '# Results have one owner, and an archive of them may drop modes, times, links and empty folders.',
    ...shellFunction('restore_attributes', attributes).slice(1),
    '',
    'main',
    '',
  ].join('\n');
}

const shellFunction = (name: string, commands: readonly string[]): string[] => [
  '',
  `${name}() {`,
  ...commands.map((command) => `  ${command}`),
  '}',
];

/** How this start differs from that in the run. Any of it may look like the server's bug. */
function warningsOf(start: NodeStart, files: KeptFiles, words: ScriptWords): string[] {
  const foreign = start.mounts.filter(({ content }) => content === 'foreign');
  return [
    ...files.leftOut.map((path) => `${path} is missing: it had a secret, and only --keep keeps it`),
    ...foreign.map(({ target }) => `${target} starts empty: it was not on the node's own disk`),
    ...(files.image.hadXattrs ? ['the files lack their extended attributes'] : []),
    ...(words.hasGaps ? ['this script has … or [secret-N] in place of secrets'] : []),
  ];
}
