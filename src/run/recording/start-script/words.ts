/**
 * Turns the settings of a start into words of a shell script: without secrets, and with the
 * script's variables in place of the run's folders and address.
 */
import { hasPlaceholder } from '../../../core/text/secret-placeholder.ts';
import { quoted } from '../../../core/text/shell-quoting.ts';
import { redactor } from '../../../redaction/current.ts';
import { mayBeSecretVariable, redactServerCommand } from '../../../redaction/server-command.ts';
import type { NodeStart } from '../../../runtimes/disks/node-start.ts';

export interface ScriptWords {
  /** Empty for an image's own command. */
  readonly command: readonly string[];
  readonly entrypoint: readonly string[] | undefined;
  /** Each is `NAME=value`. */
  readonly variables: readonly string[];
  /** The secret variables, which the script takes from its own environment. */
  readonly required: readonly string[];
  readonly temporaryFiles: readonly (readonly [name: string, content: string])[];
  /** Whether a secret is missing that the script cannot ask for. */
  readonly hasGaps: boolean;
  /** Converts a path that has no secret. */
  path(path: string): string;
}

/** Not `$DATA`, which may be in a command for its own shell. */
const marker = (variable: string): string => `$DSP%${variable}%`;
const markers = /\$DSP%([A-Z]+)%/;

export function scriptWordsOf(start: NodeStart): ScriptWords {
  const marked = (text: string): string => (start.container ? text : withMarkers(text, start));
  const command = redactServerCommand(start.command.map(marked));
  const given = start.container?.entrypoint;
  const entrypoint = given && redactServerCommand(given);
  const required: string[] = [];
  const strings = [...command, ...(entrypoint ?? [])];
  const variables = Object.entries(start.environment).map(([name, raw]) => {
    const isSecret = isSecretVariable(name, marked(raw));
    if (isSecret && /^[a-z_]\w*$/i.test(name)) {
      required.push(name);
      return `${name}="$${name}"`;
    }
    const value = isSecret ? '…' : marked(raw);
    strings.push(value);
    return `${quoted(name)}=${wordOf(value)}`;
  });
  const files = Object.entries(start.temporaryFiles ?? {}).map(
    ([name, content]) => [name, redactor().text(marked(content))] as const,
  );
  strings.push(...files.map(([, content]) => content));
  return {
    command: command.map(wordOf),
    entrypoint: entrypoint?.map(wordOf),
    variables,
    required,
    temporaryFiles: files.map(([name, content]) => [quoted(name), wordOf(content)]),
    hasGaps: strings.some((text) => hasPlaceholder(text) || text.includes('…')),
    path: (path) => wordOf(redactor().knownValues(marked(path))),
  };
}

/** A path in the node's folders is no secret, whatever the variable's name. */
const isSecretVariable = (name: string, value: string): boolean =>
  /^\$DSP%[A-Z]+%(?:\/[\w.-]*)*$/.test(value)
    ? redactor().hasCertainSecret(value)
    : mayBeSecretVariable(name, value);

function withMarkers(text: string, { dataFolder, temporaryFolder, listenHost }: NodeStart): string {
  return text
    .replaceAll(dataFolder, () => marker('DATA'))
    .replaceAll(temporaryFolder, () => marker('TEMPORARY'))
    // 198.18.0.1 is not a part of 198.18.0.12.
    .replaceAll(/\d+(?:\.\d+){3}/g, (found) => (found === listenHost ? marker('HOST') : found));
}

const wordOf = (text: string): string =>
  text
    .split(markers)
    .map((part, index) => (index % 2 === 1 ? `"$${part}"` : part && quoted(part)))
    .join('') || "''";
