/** What `dsp init` knows about a suite of tests whose requests `dsp explore` could record. */
import { quoted } from '../../../core/text/shell-quoting.ts';

export interface HttpSuite {
  /** Such as `Playwright`. */
  readonly tool: string;
  /** The file whose content shows that the tests send HTTP. */
  readonly from: string;
  /** A shell command that runs the tests against `$BASE_URL`, from the project's folder. */
  readonly command: string;
  /** The port at which the tests expect the application, if that is fixed. */
  readonly port?: number | undefined;
  /** What the user must change first. Until then, the requests would not reach dsp. */
  readonly obstacle?: string | undefined;
  /** What else must hold while they run. */
  readonly condition?: string | undefined;
}

/** The application that the tests should reach. */
export interface TestedApplication {
  readonly folder: string;
  readonly port: number | undefined;
}

/** Joins the parts that are present into a command that runs in `folder`. */
export const commandIn = (folder: string, ...parts: readonly (string | undefined)[]): string =>
  (folder === '.' ? '' : `cd ${shellWord(folder)} && `) + parts.filter(Boolean).join(' ');

export const shellWord = (word: string): string =>
  /^[\w./:@,=+-]+$/.test(word) ? word : quoted(word);

/** The deepest folder that holds all of the files. */
export function commonFolder(files: readonly string[]): string {
  const [first = [], ...others] = files.map((file) => file.split('/').slice(0, -1));
  const end = first.findIndex((name, index) => others.some((other) => other[index] !== name));
  return first.slice(0, end === -1 ? undefined : end).join('/') || '.';
}
