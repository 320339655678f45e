/** Says which of the declared sources of events gave nothing, or could not. */
import { type Deployment, roleAt } from '../../core/model/roles.ts';
import { snapshotInstalled } from '../../core/model/system-events.ts';
import { eventsReadBy } from './declarations.ts';
import type { ObservedNode } from './observed-node.ts';

export function unusedSourcesOf(deployment: Deployment, nodes: readonly ObservedNode[]): string[] {
  const external = nodes.filter(({ id }) => roleAt(deployment, id).external !== undefined);
  const started = nodes.filter((node) => !external.includes(node));
  return [
    ...externalNodes(external),
    ...silentLogs(started),
    ...loneNodes(nodes),
    ...loneShards(nodes),
    ...matchersWithoutFields(nodes),
  ];
}

const namesOf = (nodes: readonly ObservedNode[]): string => nodes.map(({ id }) => id).join(', ');

const externalNodes = (nodes: readonly ObservedNode[]): string[] =>
  nodes.length === 0
    ? []
    : [
        `dsp did not start ${namesOf(nodes)} and cannot read their logs, so their events come only from \`status\``,
      ];

/** A system's settings also apply to its other roles, which are expected to log no events. */
function silentLogs(nodes: readonly ObservedNode[]): string[] {
  const expected = nodes.filter(
    ({ declaration }) => declaration.mapping !== undefined || declaration.traced.length > 0,
  );
  if (expected.length === 0 || expected.some(({ counts }) => counts.lineEvents > 0)) return [];
  const lines = expected.reduce((sum, { counts }) => sum + counts.lines, 0);
  return [
    `found no event in the output of ${namesOf(expected)} (lines: ${lines}); check the log level, and that the server logs to stdout or stderr, unbuffered, and not to a file`,
  ];
}

/** A cluster whose members are separate roles would pass without two of them being compared. */
function loneNodes(nodes: readonly ObservedNode[]): string[] {
  // A rule of the whole system compares its roles.
  const active = nodes
    .filter(({ declaration }) => declaration.patterns.length > 0)
    .filter(({ counts }) => counts.lineEvents + counts.statusEvents > 0);
  const groups = Map.groupBy(nodes, ({ declaration }) => declaration.group);
  const lone = active.filter(({ declaration }) => groups.get(declaration.group)!.length === 1);
  if (lone.length === 0 || active.length === 1) return [];
  return [
    `the events of ${namesOf(lone)} were compared with no other node's, because each role is judged separately; give the roles of one cluster the same \`eventGroup\``,
  ];
}

/** A structured logger may use `group` for something else, such as the node's own name. */
function loneShards(nodes: readonly ObservedNode[]): string[] {
  const sharded = nodes.filter(({ shards }) => shards.size > 0);
  const names = sharded.flatMap(({ shards }) => Array.from(shards));
  if (sharded.length < 2 || new Set(names).size < names.length) return [];
  return [
    `no two of ${namesOf(sharded)} gave the same \`group\`, so these events were not compared between nodes; it must name a shard`,
  ];
}

function matchersWithoutFields(nodes: readonly ObservedNode[]): string[] {
  // A sweep waits for `snapshot-installed`, which is useful without fields.
  const names = nodes.flatMap(({ declaration: { counted, traced, patterns } }) =>
    counted
      .filter((each) => !traced.some(({ matcher }) => matcher === each.matcher))
      .map(({ name }) => name)
      .filter((name) => name !== snapshotInstalled && eventsReadBy(patterns).includes(name)),
  );
  return Array.from(
    new Set(names),
    (name) => `events.${name} has no named groups or \`fields\`, so no invariant can use it`,
  );
}
