/** How a configuration and its files refer to a value that they must not contain. */
import { parseEnv } from 'node:util';

/** A `variable` alone is one of dsp's shell, and a `file` alone stands for its text. */
export interface SecretSource {
  /** A path, which may begin with `~/`. With `variable`, the file is written like `.env`. */
  readonly file?: string;
  readonly variable?: string;
}

/** As `$(cat FILE)` gives it. */
export const valueOfFile = (text: string): string => text.replace(/\n+$/, '');

export const variablesOfFile = (text: string): NodeJS.Dict<string> => parseEnv(text);

/** In a file that a command is given, `{{dsp:NAME}}` stands for the command's variable. */
export const slotStart = '{{dsp:';

export const slotFor = (variable: string): string => `${slotStart}${variable}}}`;
