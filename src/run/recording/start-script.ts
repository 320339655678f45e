/** Writes the shell script that starts a server on its kept disk, without dsp. */
import { quoted } from '../../core/text/shell-quoting.ts';
import type { RecordedLaunch } from '../../store/launches.ts';

/** What a recorded launch has in place of a value that may be secret. */
const hidden = '…';
const placeholders = /(\$DATA|\$TMPDIR|\$HOST)\b/;

/** The script belongs beside the folder `node`. */
export function startScript(node: string, launch: RecordedLaunch): string {
  const { image, dataFolder, listenHost, workingFolder, temporaryFiles = {} } = launch;
  // A container has fixed folders, so a `$DATA` in its command is for its own shell.
  const word = (text: string): string =>
    image === undefined
      ? withVariables(listenHost ? text.replaceAll(listenHost, '$HOST') : text)
      : quoted(text);
  const variables = Object.entries(launch.environment).filter(([name]) =>
    /^[a-z_]\w*$/i.test(name),
  );
  const settings = variables.map(([name, value]) =>
    value === hidden
      ? `${name}="\${${name}?set it as dsp.config.ts does}"`
      : `${name}=${word(value)}`,
  );
  const launcher =
    image === undefined
      ? ['env', ...settings]
      : [
          'docker run --rm --user "$(id -u)"',
          `--hostname ${quoted(node)}`,
          `--volume "$DATA":${quoted(dataFolder ?? '/data')}`,
          ...settings.map((setting) => `--env ${setting}`),
          ...(launch.replacesEntrypoint ? ["--entrypoint ''"] : []),
          quoted(image),
        ];
  return [
    '#!/bin/sh',
    '# Starts the server on a copy of the folder beside this script, outside the isolation of a run.',
    `# Values that may be secret are left out: replace each ${hidden} and [secret-N], if there are any.`,
    '# For a cluster, give each node its own address in HOST, and put their names into /etc/hosts.',
    'set -e',
    'HOST=${HOST:-127.0.0.1}',
    'DATA=$(mktemp -d)',
    'TMPDIR=$(mktemp -d)',
    `cp -a "$(dirname "$0")"/${quoted(node)}/. "$DATA"`,
    'chmod 700 "$DATA"',
    'echo "the copy is in $DATA" >&2',
    ...Object.entries(temporaryFiles).map(
      ([name, text]) => `printf %s ${word(text)} >"$TMPDIR"/${quoted(name)}`,
    ),
    ...(workingFolder === undefined
      ? []
      : [`if [ -d ${quoted(workingFolder)} ]; then cd ${quoted(workingFolder)}; fi`]),
    `exec ${[...launcher, launch.command.map(word).join(' ')].join(' \\\n  ')}`,
    '',
  ].join('\n');
}

const withVariables = (text: string): string =>
  text
    .split(placeholders)
    .filter((part) => part !== '')
    .map((part) => (placeholders.test(part) ? `"${part}"` : quoted(part)))
    .join('') || "''";
