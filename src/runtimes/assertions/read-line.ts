/** Parses one JSON line written by `dsp-harness/assert` or by an Antithesis SDK. */
import { isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  type AssertionReport,
  type Firing,
  messageLengthMax,
} from '../../core/model/assertions.ts';
import { fields } from '../../core/data/fields.ts';
import { isDspFile, pathInDsp } from '../../core/host/origin.ts';
import { shortened } from '../../core/text/visible-text.ts';

export type Line =
  | { readonly report: AssertionReport }
  | { readonly firing: Firing }
  /** Versions, life-cycle events and guidance. */
  | 'other'
  | 'damaged';

const detailsLengthMax = 500;

/** An assertion that the Go SDK makes about its own build. It is ignored. */
const cgoMessage = 'Go application under test compiled with CGO enabled';

export function readLine(text: string, node: string): Line {
  let line: Readonly<Record<string, unknown>>;
  try {
    line = fields(JSON.parse(text));
  } catch {
    return text.trim() === '' ? 'other' : 'damaged';
  }
  if ('antithesis_assert' in line) return parseAssertion(fields(line['antithesis_assert']), node);
  const { name, atNs } = fields(line['dsp_failpoint']);
  if (typeof name !== 'string' || typeof atNs !== 'number') return 'other';
  return { firing: { name: shortened(name, messageLengthMax), node, atNs } };
}

function parseAssertion(raw: Readonly<Record<string, unknown>>, node: string): Line {
  const { message, hit, must_hit: mustHit, condition, details, location, dsp_misuse: misuse } = raw;
  const kind = kindOf(raw['assert_type'], mustHit);
  // A line with `hit: false` only declares the assertion. An evaluated one needs its condition.
  const isComplete = hit === false || (hit === true && typeof condition === 'boolean');
  if (kind === undefined || typeof message !== 'string' || !isComplete) return 'damaged';
  if (message === cgoMessage) return 'other';
  const json = JSON.stringify(details ?? {});
  const { position, isDspSource } = sourceLocationOf(fields(location));
  // A goal is an assertion that must be reached (`must_hit`). The goals of dsp's own demo systems
  // get no location, so that a valid run still replays after the source lines have moved, or from
  // the installed package.
  const isDemoGoal = isDspSource && mustHit === true;
  const report: AssertionReport = {
    kind,
    message: shortened(message, messageLengthMax),
    node,
    condition: hit ? (condition as boolean) : undefined,
    isGoal: mustHit === true,
    ...(position !== undefined && !isDemoGoal && { place: position }),
    ...(json !== '{}' && { details: shortened(json, detailsLengthMax) }),
    ...(typeof misuse === 'string' && { misuse: shortened(misuse, messageLengthMax) }),
  };
  return { report };
}

function kindOf(type: unknown, mustHit: unknown): AssertionReport['kind'] | undefined {
  if (type === 'always' || type === 'sometimes') return type;
  if (type !== 'reachability') return undefined;
  return mustHit === true ? 'reachable' : 'unreachable';
}

function sourceLocationOf({ file, begin_line: line }: Readonly<Record<string, unknown>>) {
  if (typeof file !== 'string' || file === '') return {};
  const path = pathOf(file);
  const name = shortened(shortPath(path), messageLengthMax);
  const position = typeof line === 'number' && line > 0 ? `${name}:${line}` : name;
  return { position, isDspSource: isDspFile(path) };
}

function pathOf(file: string): string {
  try {
    return file.startsWith('file:///') ? fileURLToPath(file) : file;
  } catch {
    return file;
  }
}

/** Makes the path relative, because a run's history must not depend on where the project is. */
function shortPath(path: string): string {
  if (!isAbsolute(path)) return path;
  const [, topFolder] = path.split('/');
  // A path in a container has nothing in common with the working folder.
  return (
    pathInDsp(path) ?? (process.cwd().startsWith(`/${topFolder}`) ? relative('.', path) : path)
  );
}
