/** Derives from the probes' results which faults work under which runtime on this host. */
import { nemeses } from '../../../nemeses/registry.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import type { RuntimeName } from '../../core/seams/role.ts';
import {
  hostCapabilities,
  missingCapabilities,
  type NodeKind,
  runtimeProfiles,
} from '../../runtimes/capabilities.ts';
import { wrappedTable } from '../table.ts';
import type { DoctorResult } from './probe.ts';

/** The levels of partial support, as they appear in the table. */
const legend = {
  demo: "for dsp's demo systems, but not for your servers on this host",
  services: 'for services with their databases and the demo systems, but not for clusters',
  'Node.js': 'for Node.js services and the demo systems, but not for databases',
  maelstrom: 'only with dsp maelstrom',
};

type Support = 'yes' | 'no' | keyof typeof legend;

/** By nemesis, then by runtime. */
export type FaultSupport = Readonly<Record<string, Readonly<Record<string, Support>>>>;

/** The probes' results, by probe name. */
type Findings = Readonly<
  Record<string, Pick<DoctorResult, 'status' | 'unavailableIn' | 'missingCapabilities'>>
>;

const runtimeNames = Object.keys(runtimeProfiles) as RuntimeName[];

export function diagnoseRuntimes(
  findings: Findings,
): DoctorResult & { readonly faults: FaultSupport } {
  const faults = Object.fromEntries(
    Object.entries<Nemesis>(nemeses).map(([name, nemesis]) => [
      name,
      Object.fromEntries(runtimeNames.map((each) => [each, supportOf(nemesis, each, findings)])),
    ]),
  );
  const usable = runtimeNames.filter((name) =>
    Object.values(faults).some((row) => row[name] !== 'no'),
  );
  return { status: 'ok', description: usable.join(', '), faults };
}

/**
 * How far one fault works under one runtime. The rules go from the most restrictive result to full
 * support. `needs` lists the fault's capabilities, such as `disks.slow`.
 */
function supportOf({ needs }: Nemesis, runtime: RuntimeName, findings: Findings): Support {
  const profile = runtimeProfiles[runtime];
  const isProbeUnavailable = (probe: string): boolean =>
    findings[probe]?.unavailableIn?.includes(runtime) === true;
  const needsArea = (area: string): boolean => needs.some((need) => need.startsWith(`${area}.`));
  // A `server` node is a third-party server, and a `program` is one of dsp's demo systems.
  const suits = (kind: NodeKind): boolean => missingCapabilities(profile, kind, needs).length === 0;
  if (isProbeUnavailable('docker')) return 'no';
  // Faults on single messages exist only where dsp passes the messages itself.
  if (needsArea('messages')) return profile.usesImages ? 'no' : 'maelstrom';
  const networksLack = findings['networks']?.missingCapabilities ?? [];
  if (needs.some((need) => networksLack.includes(need))) return 'no';
  // Containers have separate networks only with all privileges.
  if (needsArea('names') && profile.usesImages && networksLack.length > 0) return 'no';
  const daemonLacks = profile.usesImages ? (findings['docker']?.missingCapabilities ?? []) : [];
  const refused = needs.filter((need) => daemonLacks.includes(need));
  // `hostCapabilities` are the clock and disk faults. The demo systems inject those themselves, so
  // they work even if the daemon refuses them.
  if (refused.some((need) => !hostCapabilities.includes(need))) return 'no';
  const isBlockedForServers =
    refused.length > 0 ||
    isProbeUnavailable('servers') ||
    ['clocks', 'disks'].filter(needsArea).some(isProbeUnavailable);
  if (isBlockedForServers || !suits('server')) return suits('program') ? 'demo' : 'no';
  // Without a separate hosts file for each process, members of a cluster cannot find their peers.
  const usesProcesses = !profile.usesImages && !profile.isVirtual;
  if (usesProcesses && findings['servers']?.status === 'warn') return 'services';
  // A database in the simulator writes to the real disk, so disk faults do not reach it.
  const suitsDatabases = findings['databases']?.status === 'ok' && !needsArea('disks');
  return profile.isVirtual && !suitsDatabases ? 'Node.js' : 'yes';
}

/** Faults with the same support share a row. */
export function faultSupportTable(faults: FaultSupport, columns: number): string[] {
  const cellsOf = (name: string): string[] => runtimeNames.map((each) => faults[name]![each]!);
  const groups = Map.groupBy(Object.keys(faults), (name) => cellsOf(name).join());
  const rows = Array.from(groups.values(), (names) => cellsOf(names[0]!).concat(names.join(', ')));
  const notes = Object.entries(legend).filter(([word]) => rows.some((row) => row.includes(word)));
  return [
    ...wrappedTable([[...runtimeNames, 'faults (--nemesis)'], ...rows], columns),
    '',
    ...wrappedTable(
      notes.map(([word, meaning]) => [`${word}:`, meaning]),
      columns,
    ),
  ];
}
