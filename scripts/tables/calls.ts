/** The table of the calls that the built-in workloads make. It describes each call once. */
import type { CallInfo, CallTable } from '../../src/core/seams/calls.ts';
import type { Workload } from '../../src/core/seams/workload.ts';
import { workloads } from '../../workloads/registry.ts';
import { code, codes, type Row } from './cells.ts';

type NamedCall = readonly [name: string, info: CallInfo];

export function callsTable(): readonly Row[] {
  const rows: Row[] = [['workload', 'call', 'what it does', 'returns']];
  const described = new Set<string>();
  const withSameCalls = Map.groupBy(Object.values<Workload>(workloads), (workload) =>
    callsOf(workload).map(identityOf).join(),
  );
  for (const group of withSameCalls.values()) {
    const calls = callsOf(group[0]!);
    const repeated = calls.filter((call) => described.has(identityOf(call)));
    const added = calls.filter((call) => !described.has(identityOf(call)));
    const cells = added.map(cellsOf);
    if (repeated.length > 0) cells.unshift([codes(repeated.map(([name]) => name)), 'as above', '']);
    const label = group.map(labelOf).join(', ');
    rows.push(...cells.map((row, index) => [index === 0 ? label : ''].concat(row)));
    for (const call of added) described.add(identityOf(call));
  }
  return rows;
}

const callsOf = ({ calls }: Workload): readonly NamedCall[] =>
  Object.entries<CallInfo>(calls as CallTable<Record<string, unknown>>);

/** Two workloads may expect different things of calls with one name. */
const identityOf = (call: NamedCall): string => cellsOf(call).join();

const cellsOf = ([name, { takes, description, optional, returns }]: NamedCall): Row => [
  code(`${name}(${takes})`),
  optional === true ? `${description} (optional)` : description,
  returns.description,
];

/** The page's footnote explains the mark. */
const labelOf = ({ name, substitute }: Workload): string =>
  substitute === undefined ? code(name) : `${code(name)} ¹`;
