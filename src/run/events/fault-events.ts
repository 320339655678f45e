/** Writes the run's faults into the traces of nodes with rules, whose judges see only those. */
import { nodeExited } from '../../../checkers/exit-marks.ts';
import { fields } from '../../core/data/fields.ts';
import { type FaultKind, ownExit } from '../../core/event-rules/node-conditions.ts';
import { evidenceOf } from '../../core/faults/evidence.ts';
import { type Entry, isNemesis, phaseProcess } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { ObservedEvent } from '../../core/seams/events.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';

/** The events that an entry of the history means for a node. */
export function faultEventsOf(
  { process, f, type, value }: Entry,
  node: NodeId,
  nemeses: readonly Nemesis[],
): ObservedEvent[] {
  if (process === phaseProcess && f === nodeExited && fields(value)['node'] === node)
    return [{ event: 'fault-began', family: ownExit, kind: 'crash' }];
  if (!isNemesis(process)) return [];
  const family = process.slice('nemesis:'.length);
  if (f === 'stop') return type === 'invoke' ? [] : [{ event: 'fault-ended', family }];
  const kind = kindOf(nemeses.find((each) => each.family === family));
  // A fault's targets are known only once it has been applied.
  if (type === 'invoke') return [{ event: 'fault-began', family, kind }];
  const { after } = evidenceOf(value);
  // A wrong clock at the lock service ends a lease as early as one at its holder.
  const isSpared = after !== undefined && !(node in after) && kind !== 'clock';
  if (type === 'fail' || isSpared) return [{ event: 'fault-missed', family }];
  // A node that stands still at a point may also crash there.
  const hasDied = kind === 'stall' && after?.[node] === 'dead';
  return hasDied ? [{ event: 'fault-began', family, kind: 'crash' }] : [];
}

const stallNeeds: ReadonlySet<string> = new Set([
  'nodes.pause',
  'disks.slow',
  'disks.crash-points',
  'code.failpoints',
]);

function kindOf(nemesis: Nemesis | undefined): FaultKind {
  if (nemesis === undefined || nemesis.custom) return 'stall';
  const { needs } = nemesis;
  if (needs.some((need) => stallNeeds.has(need))) return 'stall';
  if (needs.some((need) => need.startsWith('nodes.'))) return 'crash';
  return needs.some((need) => need.startsWith('clocks.')) ? 'clock' : 'link';
}
