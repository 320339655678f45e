/** Whether servers have applied the varied settings that dsp passed to them. */

/** The `f` of the mark, which precedes the load. Its value is a list of `SettingReadBack`. */
export const settingsReadBack = 'settings-read-back';

/** A setting as a server gets it. */
export interface PassedSetting {
  /** The flag without its dashes, or the variable. */
  readonly name: string;
  readonly value: string;
}

/** `evidence` begins with a node's name. A server that does not show a setting gives `unknown`. */
export type SettingCheck =
  | { readonly outcome: 'applied' | 'unknown' }
  | { readonly outcome: 'ignored'; readonly evidence: string };

export type SettingReadBack = SettingCheck & {
  /** `NAME=VALUE`, as for `--option`. */
  readonly option: string;
};

export const ignoredText = (option: string, evidence: string): string =>
  `${option} has no effect: ${evidence}`;
