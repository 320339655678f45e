/**
 * Notes on failovers that did not happen: faults repeatedly cut the leader off from the other
 * nodes, and it kept leading. That violates nothing by itself, but such a run has not tested what
 * it seems to.
 *
 * A frequent reason is a port between members that the system's definition does not declare, so
 * that no link covers it.
 */
import { linkBetween, majorityOf } from '../../src/core/model/ids.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { counted } from '../claims/shown.ts';
import { type FaultImpact, faultImpactsIn } from './disturbances.ts';
import { fieldOf } from './marks.ts';
import { rolesIn } from './roles.ts';

/**
 * The `f` of the mark for a connection to an undeclared port. Its value is `{ from, to, port }`.
 */
export const undeclaredPort = 'undeclared-port';

/** The `f` of the mark for a role that listens but has no links. Its value is `{ role, ports }`. */
export const unlinkedRole = 'unlinked-role';

/** `marks` are the entries of nemeses and phases. */
export function failoverNotes(marks: readonly Entry[], nodes: readonly string[]): Finding[] {
  const faults = faultImpactsIn(marks, nodes);
  const roles = rolesIn(marks, nodes);
  // Only a replicated role can replace a leader. In a system with several roles, a role with a
  // single node, such as a lone database, is not expected to.
  const groups = roles.filter(
    (role) => role.replicated && (role.nodes.length > 1 || roles.length === 1),
  );
  const ofRoles = groups.flatMap((role) => unreplacedLeader(marks, faults, role.nodes));
  // A primary and its replicas may be separate roles, which all serve clients.
  const serving = roles.filter(({ servesClients }) => servesClients);
  const joint = serving.length > 1 ? serving.flatMap((role) => role.nodes) : [];
  return [
    ...(ofRoles.length > 0 ? ofRoles : unreplacedLeader(marks, faults, joint)),
    ...undeclaredPortNotes(marks),
    ...marks
      .filter(({ process, f }) => process === phaseProcess && f === unlinkedRole)
      .map(unlinkedWarning),
  ];
}

/**
 * A leader must be out of reach for at least this long before a failover is expected, because many
 * systems wait for some seconds before they replace it.
 */
const lossSecondsMin = 3;

/**
 * Returns a note if one node led at every fault and at the end, although faults cut it off for long
 * enough. `nodes` are those of one role.
 */
function unreplacedLeader(
  marks: readonly Entry[],
  faults: readonly FaultImpact[],
  nodes: readonly string[],
): Finding[] {
  const end = marks.findLast(({ process, f }) => process === phaseProcess && f === 'final-reads');
  const finalLeader = end && fieldOf(end, 'leader');
  const leaders = faults
    .flatMap(({ leader }) => leader ?? [])
    .filter((each) => nodes.includes(each));
  const [leader] = leaders;
  if (leader === undefined || leaders.some((each) => each !== finalLeader)) return [];
  const isolations = faults.filter(
    (fault) => secondsOf(fault) >= lossSecondsMin && isolatesLeader(fault, leader, nodes),
  );
  if (isolations.length === 0) return [];
  const seconds = Math.max(...isolations.map(secondsOf));
  const summary =
    `no leader was replaced: ${leader} was unreachable ${counted(isolations.length, 'time')}, ` +
    `for up to ${seconds.toFixed(1)} s, and was the leader before and after`;
  const entries = isolations.map(({ index }) => index).slice(0, entriesMax);
  return [{ type: 'no-failover', kind: 'note', summary, entries, details: { leader, seconds } }];
}

const secondsOf = ({ fromNs, toNs }: FaultImpact): number => (toNs - fromNs) / nsPerSecond;

/**
 * Whether the leader was down, or a partition that took effect left it no majority. A node counts
 * as cut off only if its links to and from the leader were both cut.
 */
function isolatesLeader(fault: FaultImpact, leader: string, nodes: readonly string[]): boolean {
  const { family, touched, source } = fault;
  if (touched === undefined) return false;
  if (['kill', 'pause', 'vanish'].includes(family)) return touched.has(leader);
  if (family !== 'partition' || source?.miss) return false;
  const reached = nodes.filter(
    (node) => !(touched.has(linkBetween(leader, node)) && touched.has(linkBetween(node, leader))),
  );
  return reached.length < majorityOf(nodes.length);
}

const undeclaredPortNotes = (marks: readonly Entry[]): Finding[] =>
  marks
    .filter(({ process, f }) => process === phaseProcess && f === undeclaredPort)
    .map((mark) => {
      const [from, to, port] = ['from', 'to', 'port'].map((field) => String(fieldOf(mark, field)));
      return {
        type: undeclaredPort,
        kind: 'note',
        summary: `${from} tried to connect to ${to} at port ${port}, which no link covers: add ${port} to ports.peers of the system`,
        entries: [mark.index],
        details: mark.value,
      };
    });

function unlinkedWarning(mark: Entry): Finding {
  const [role, ports] = ['role', 'ports'].map((field) => String(fieldOf(mark, field)));
  return {
    type: unlinkedRole,
    ...gradeOf({ harm: 'none' }),
    title: `${role} listens at an undeclared port`,
    summary: `${role} listens at ${ports} without links, so faults miss the calls to it: add expose: [${ports}] to its service`,
    entries: [mark.index],
    details: mark.value,
  };
}

const entriesMax = 50;
