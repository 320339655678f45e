/**
 * `docs/reference/commands.md`: every command with its arguments and flags, from the oclif classes.
 */
import type { Command } from '@oclif/core';
import { commands, loadCommands } from '../../src/cli/commands/index.ts';
import { code, generatedNote, page, prose, table, wrapped } from './markdown.ts';

type Flag = Command.Class['flags'][string];

export async function allCommands(): Promise<ReadonlyMap<string, Command.Class>> {
  await loadCommands();
  return new Map(Object.entries(commands));
}

export async function commandsPage(): Promise<string> {
  const all = [...(await allCommands())];
  const common = Object.fromEntries(all.flatMap(([, { baseFlags }]) => Object.entries(baseFlags)));
  return page(
    '# Commands',
    generatedNote,
    'Run each as `npx dsp COMMAND`. A flag is shown with an example of its value, and its default stands in brackets.',
    table(
      ['command', 'what it does'],
      all.map(([name, { summary = '' }]) => [`[${code(name)}](#dsp-${name})`, prose(summary)]),
    ),
    '`dsp help COMMAND` prints the same in a terminal, and `dsp autocomplete` sets up completion in a shell.',
    table(
      ['flag of every command', 'meaning'],
      [[code('-h, --help'), "print the command's help"], ...Object.entries(common).map(flagRow)],
    ),
    ...all.flatMap(([name, command]) => section(name, command)),
  );
}

function section(name: string, command: Command.Class): readonly string[] {
  const { summary = '', description = '' } = command;
  const args = Object.entries(command.args ?? {});
  const flags = Object.entries(command.flags ?? {}).filter(([, { hidden }]) => hidden !== true);
  const groups = Map.groupBy(flags, ([, { helpGroup }]) => helpGroup?.toLowerCase());
  const words = args.map(([arg, { required }]) =>
    required === true ? arg.toUpperCase() : `[${arg.toUpperCase()}]`,
  );
  const usage = [command.usage ?? [name, ...words, '[FLAGS]'].join(' ')].flat();
  const lines = (command.examples ?? []).map((each) =>
    typeof each === 'string' ? each : each.command,
  );
  return [
    `## dsp ${name}`,
    usage.map((each) => code(`dsp ${each}`)).join(', '),
    wrapped(prose(`${summary.charAt(0).toUpperCase()}${summary.slice(1)}. ${description}`.trim())),
    lines.length === 0 ? '' : ['```sh', ...lines, '```'].join('\n'),
    args.length === 0
      ? ''
      : table(
          ['argument', 'meaning'],
          args.map(([arg, { description = '', options }]) => [
            code(arg.toUpperCase()),
            withChoices(description, options),
          ]),
        ),
    ...[...groups].map(([group, members]) =>
      table([group === undefined ? 'flag' : `flag (${group})`, 'meaning'], members.map(flagRow)),
    ),
  ];
}

function flagRow([name, flag]: readonly [string, Flag]): readonly string[] {
  const short = flag.char === undefined ? '' : `-${flag.char}, `;
  const text = flag.summary ?? flag.description ?? '';
  if (flag.type === 'boolean')
    return [code(`${short}--${flag.allowNo ? '[no-]' : ''}${name}`), prose(text)];
  const value = flag.helpValue?.toString() ?? 'VALUE';
  return [code(`${short}--${name} ${value}`), withChoices(text, flag.options)];
}

const withChoices = (text: string, choices: readonly string[] = []): string =>
  choices.every((choice) => text.includes(choice))
    ? prose(text)
    : `${prose(text)}; one of ${choices.map(code).join(', ')}`;
