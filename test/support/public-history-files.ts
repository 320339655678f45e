/**
 * The public histories that tests read, with the verdicts that their authors give them. The files
 * are not ours to ship, and CONTRIBUTING.md says where they come from. They are listed here so that
 * each test has its name even where they are missing.
 */
import { fileURLToPath } from 'node:url';

export const publicHistoriesFolder: string = fileURLToPath(
  new URL('../../../shared/histories', import.meta.url),
);

/** By path in that folder. */
type Verdicts = Readonly<Record<string, 'valid' | 'invalid'>>;

const evenEtcdLogs = Array.from({ length: 52 }, (_, index) => 2 * index);
/** According to Porcupine's tests. */
const linearizableEtcdLogs = new Set([2, 18, 38, 48, 56, 76, 80, 92, 98, 100, 102]);

export const etcdVerdicts: Verdicts = Object.fromEntries(
  evenEtcdLogs.map((number) => [
    `etcd-jepsen/etcd_${String(number).padStart(3, '0')}.log`,
    linearizableEtcdLogs.has(number) ? 'valid' : 'invalid',
  ]),
);

export const kvVerdicts: Verdicts = {
  'kv/c01-ok.txt': 'valid',
  'kv/c10-ok.txt': 'valid',
  'kv/c01-bad.txt': 'invalid',
  'kv/c10-bad.txt': 'invalid',
};

export const knossosVerdicts: Verdicts = Object.fromEntries(
  [
    'good/cas-register-bug',
    ...Array.from({ length: 10 }, (_, index) => `good/memstress3-${index}`),
    'good/mongodb-v0-ack-rollback-1',
    'bad/cas-failure',
    'bad/rethink-fail-minimal',
    'bad/rethink-fail-smaller',
  ].map((name) => [
    `knossos/cas-register/${name}.edn`,
    name.startsWith('good/') ? 'valid' : 'invalid',
  ]),
);

export const publicHistoryPaths: readonly string[] = [
  ...Object.keys({ ...etcdVerdicts, ...kvVerdicts, ...knossosVerdicts }),
  'elle/paper-example.edn',
];
