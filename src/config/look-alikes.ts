/**
 * Finds files that look like a configuration but that dsp does not read, because of another
 * extension or a misspelt name.
 */
import { readdirSync } from 'node:fs';

/**
 * Matches `dsp`, then `cfg`, `configs`, `configuration` or a misspelling of `config` (4 to 6 of its
 * letters, with an `f`), then an optional extension of JavaScript, TypeScript, JSON, YAML or TOML.
 * Examples: `dsp.confg.ts`, `.dsp-config.yaml`.
 */
const lookAlike =
  /^\.?dsp[._-]?((?=[a-z]*f)[config]{4,6}|cfg|configs|configuration)(\.([cm]?[jt]sx?|json[c5]?|ya?ml|toml))?$/i;

/** The look-alikes in `folder`, except `validNames`. Empty if the folder cannot be read. */
export function lookAlikesIn(folder: string, validNames: readonly string[]): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => !entry.isDirectory())
      .map(({ name }) => name)
      .filter((name) => lookAlike.test(name) && !validNames.includes(name));
  } catch {
    return [];
  }
}
