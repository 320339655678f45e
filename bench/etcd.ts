/**
 * The load of `--rate max` on a three-node etcd: `npm run bench:etcd -- [CLIENTS] [SECONDS]`,
 * by default 12 and 10. Needs `etcd`, and the `benchmark` of its `tools` folder, on PATH.
 *
 * The peer is that client with as many connections, on a cluster that dsp has started in the same
 * way. It makes writes and then linearizable reads, which count as equal parts, as in `register`.
 * Both are measured on the host's disk and on dsp's. Goal: 0.6 of the peer's rate.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { etcd } from '../nodes/etcd/system.ts';
import type { Entry } from '../src/core/history/entry.ts';
import { nodeIds } from '../src/core/model/ids.ts';
import { nsPerSecond } from '../src/core/time.ts';
import { settle } from '../src/run/phases/settle.ts';
import { processRuntime } from '../src/runtimes/process/runtime.ts';
import { clusterSpec } from '../test/support/cluster-spec.ts';
import { builtDsp } from './built-dsp.ts';

const clients = Number(process.argv[2] ?? 12);
const seconds = Number(process.argv[3] ?? 10);
const peerRequests = 10_000;

async function rateOfPeer(folder: string, hasServedDisk: boolean): Promise<number> {
  const never = new AbortController().signal;
  const needs = hasServedDisk ? (['disks.lose-power'] as const) : [];
  const spec = clusterSpec({ system: etcd, runFolder: folder, needs });
  await using cluster = await processRuntime({ toxiproxy: 'embedded' }).start(spec, never);
  await settle(cluster, etcd, 30, never);
  const endpoints = nodeIds(3)
    .map((node) => cluster.nodes.address!(node))
    .map(({ host, port }) => `${host}:${port}`);
  const flags = [`--endpoints=${endpoints.join()}`, `--conns=${clients}`, `--clients=${clients}`];
  const rateOf = async (...command: string[]): Promise<number> => {
    const { stdout } = await execa('benchmark', [...flags, ...command, `--total=${peerRequests}`]);
    return Number(/Requests\/sec:\s*([\d.]+)/.exec(stdout)![1]);
  };
  const writes = await rateOf('put', '--key-space-size=5', '--sequential-keys');
  const reads = await rateOf('range', 'key');
  return 2 / (1 / writes + 1 / reads);
}

async function rateOfDsp(folder: string, hasServedDisk: boolean): Promise<number> {
  // A run has dsp's disk if it may fail it. The first fault would come after the end.
  const faults = hasServedDisk ? `power-loss --calm-seconds ${10 * seconds}` : 'none';
  const load = `--rate max --concurrency ${clients} --time-limit ${seconds}`;
  const system = '--system etcd --nodes 3 --toxiproxy embedded';
  const command = `test ${system} ${load} --nemesis ${faults}`.split(' ');
  await execa(process.execPath, builtDsp(...command, '--out', folder), { reject: false });
  const entries = readFileSync(join(folder, 'latest', 'history.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Entry);
  const [from, to] = ['load', 'heal'].map((phase) => entries.find(({ f }) => f === phase)!);
  const responses = entries
    .slice(entries.indexOf(from!), entries.indexOf(to!))
    .filter(({ type, error }) => type === 'ok' || error === 'other value');
  return responses.length / ((to!.timeNs - from!.timeNs) / nsPerSecond);
}

for (const hasServedDisk of [false, true]) {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-bench-'));
  try {
    const theirs = await rateOfPeer(folder, hasServedDisk);
    const ours = await rateOfDsp(folder, hasServedDisk);
    console.log(
      `${hasServedDisk ? "dsp's disk " : "host's disk"}  benchmark ${theirs.toFixed(0)}/s  dsp ${ours.toFixed(0)}/s  ratio ${(ours / theirs).toFixed(2)}`,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
