/** Finds the servers among the programs of a trace. */
import {
  ancestorsOf,
  familyOf,
  type ObservedServer,
  type ProgramRun,
  type ServedPort,
} from '../../core/model/observed-start.ts';
import type { TransportProtocol } from '../../core/seams/traffic.ts';
import { procFile } from '../supervisor/process-table.ts';

/** By inode. */
export type OpenSockets = ReadonlyMap<string, TransportProtocol>;

/** The sockets that wait for callers in the network of a process. See proc_net(5). */
export function openSocketsOf(pid: number): OpenSockets {
  const waitingStates = { tcp: '0A', udp: '07' };
  const entries = (['tcp', 'udp'] as const).flatMap((protocol) =>
    `${procFile(pid, `net/${protocol}`)}${procFile(pid, `net/${protocol}6`)}`
      .split('\n')
      .map((line) => line.trim().split(/\s+/))
      .filter((fields) => fields[3] === waitingStates[protocol])
      .map((fields) => [fields[9]!, protocol] as const),
  );
  return new Map(entries);
}

/**
 * A listener that has started one other is a single server, as Patroni is with its PostgreSQL. One
 * that has started several is a launcher with a control port, such as goreman.
 */
export function serversAmong(runs: readonly ProgramRun[], open: OpenSockets): ObservedServer[] {
  const portsOf = ({ bound }: ProgramRun): ServedPort[] =>
    bound.flatMap((each) =>
      open.has(each.socket) ? [{ ...each, protocol: open.get(each.socket)! }] : [],
    );
  const listeners = runs.filter((run) => portsOf(run).some(({ protocol }) => protocol === 'tcp'));
  const candidates = listeners.filter((run) => familyOf(run, listeners).length <= 2);
  return candidates
    .filter((run) => !ancestorsOf(run).some((ancestor) => candidates.includes(ancestor)))
    .map((run) => {
      const family = familyOf(run, runs);
      return { run, family, ports: family.flatMap(portsOf), isDaemon: run.status !== undefined };
    });
}
