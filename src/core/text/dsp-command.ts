/** Reads the calls of dsp that results store as shell commands, such as `npx dsp test --seed 1`. */

export interface DspCommand {
  /** `npx dsp`, or `dsp` in early results. */
  readonly program: string;
  /** `test` repeats a run by its flags, and `replay` from its folder. */
  readonly subcommand: string;
  /** The further words with their quotes, after a space. */
  readonly rest: string;
}

/** Undefined for a call of another program. It may have any shell syntax: see `isPlainCommand`. */
export function parseDspCommand(text = ''): DspCommand | undefined {
  const [, program, subcommand = '', rest = ''] =
    /^((?:npx )?dsp) ([a-z]+)( .*)?$/s.exec(text) ?? [];
  return program === undefined ? undefined : { program, subcommand, rest };
}

export function isDspCommand(text: string | undefined, ...subcommands: readonly string[]): boolean {
  const command = parseDspCommand(text);
  return command !== undefined && subcommands.includes(command.subcommand);
}

/** The same arguments for another subcommand; undefined unless `text` is a call of dsp. */
export function withSubcommand(text: string, subcommand: string): string | undefined {
  const command = parseDspCommand(text);
  return command && `${command.program} ${subcommand}${command.rest}`;
}
