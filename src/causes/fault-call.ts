/** Chooses the call of a scenario that starts a recorded fault again. */
import { fields } from '../core/data/fields.ts';
import { randomState } from '../core/faults/crash-state.ts';
import { namesIn, targetLabelOf } from '../core/faults/fault-aim.ts';
import { cutSidesOf, type FaultCause } from './cause.ts';
import type { ScriptCall } from './script.ts';

/** A `start` with any other field is a variant that only `inject` can express. */
const plainFields = new Set('target order role fallbacks state shape groups mode'.split(' '));

/** Its arguments name nodes as the history does. `overlaps`: another fault is active. */
export function faultCallOf(cause: FaultCause, overlaps: boolean): ScriptCall {
  const { family, start, evidence, outcome } = cause.fault;
  const value = fields(start.invoke.value);
  // During another fault, only the nemesis can tell which node leads by now.
  const seeksLeader = overlaps && targetLabelOf(value).includes('leader');
  const isPlain = !evidence.custom && Object.keys(value).every((key) => plainFields.has(key));
  const named = isPlain && !seeksLeader ? namedCallOf(cause) : undefined;
  const options = overlaps || outcome !== 'installed' ? [{ optional: true }] : [];
  return named ?? { call: 'cluster.inject', args: [family, value, ...options] };
}

function namedCallOf({ fault, nodes }: FaultCause): ScriptCall | undefined {
  if (nodes.length === 0) return undefined;
  const { mode, order, role, state = randomState } = fields(fault.start.invoke.value);
  const targets = oneOrList(nodes);
  if (fault.family === 'kill') return { call: 'cluster.kill', args: [targets] };
  if (fault.family === 'pause') return { call: 'cluster.pause', args: [targets] };
  if (fault.family === 'power-loss')
    return { call: 'cluster.losePower', args: [targets, { state }] };
  const others = fault.family === 'partition' ? cutSidesOf(fault)?.[1] : undefined;
  if (others === undefined) return undefined;
  const cutsAll = role === undefined && nodes.length + others.length === namesIn(order).length;
  const options = {
    ...(!cutsAll && { from: oneOrList(others) }),
    ...(mode === 'blackhole' && { mode }),
  };
  const hasOptions = Object.keys(options).length > 0;
  return { call: 'cluster.isolate', args: hasOptions ? [targets, options] : [targets] };
}

const oneOrList = (nodes: readonly string[]): unknown => (nodes.length === 1 ? nodes[0] : nodes);
