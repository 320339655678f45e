/**
 * Recorded histories with known verdicts: those in Porcupine's module if it is installed, otherwise
 * the part of them in `../shared/histories`.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { History } from '../src/core/history/entry.ts';
import { parseHistory } from '../src/store/formats/read-history.ts';
import { etcdVerdicts, publicHistoriesFolder } from '../test/support/public-history-files.ts';

export interface Recorded {
  readonly name: string;
  readonly history: () => History;
  readonly known: Known;
}

export interface RecordedSets {
  readonly etcd: readonly Recorded[];
  readonly kv: readonly Recorded[];
}

/**
 * Reads the module in this folder, or without one the shared folder. One etcd log, 095, is empty
 * and has no verdict.
 */
export function recordedSets(moduleFolder: string | undefined): RecordedSets {
  const root = moduleFolder === undefined ? publicHistoriesFolder : join(moduleFolder, 'test_data');
  const known = moduleFolder === undefined ? ownVerdicts() : verdictsInTests(moduleFolder);
  const etcd = join(root, moduleFolder === undefined ? 'etcd-jepsen' : 'jepsen');
  return {
    etcd: logsIn(etcd, '.log', (name) => known.get(name)),
    kv: logsIn(join(root, 'kv'), '.txt', (name) => (/bad/.test(name) ? 'invalid' : 'valid')),
  };
}

type Known = 'valid' | 'invalid';

function logsIn(
  folder: string,
  ending: string,
  knownOf: (name: string) => Known | undefined,
): Recorded[] {
  const names = readdirSync(folder).filter((name) => name.endsWith(ending));
  return names.flatMap((name) => {
    const known = knownOf(name);
    if (known === undefined) return [];
    const text = readFileSync(join(folder, name), 'utf8');
    return { name, known, history: () => parseHistory(text, name, 'auto') };
  });
}

function ownVerdicts(): ReadonlyMap<string, Known> {
  return new Map(Object.entries(etcdVerdicts).map(([path, known]) => [basename(path), known]));
}

/** Taken from Porcupine's tests, for example `checkJepsen(t, 7, true)`. */
function verdictsInTests(moduleFolder: string): ReadonlyMap<string, Known> {
  const tests = readFileSync(join(moduleFolder, 'porcupine_test.go'), 'utf8');
  const said = tests.matchAll(/checkJepsen\(t, (\d+), (true|false)\)/g);
  return new Map(
    Array.from(said, ([, number, isLinearizable]): [string, Known] => [
      `etcd_${number!.padStart(3, '0')}.log`,
      isLinearizable === 'true' ? 'valid' : 'invalid',
    ]),
  );
}
