/** What a step at a point declares. */
import { crashKindAt } from '../../../core/faults/crash-point.ts';
import type { BasicFault } from '../../../run/sweeps/skipped-faults.ts';
import type { StepSpec } from '../../step-spec.ts';
import {
  crashAtPointOf,
  nemesesOfWays,
  type PointFault,
  type PointLead,
  type PointSource,
} from './point-fault.ts';
import { pointNameOf } from './point-names.ts';

const faultsOfOccasions = {
  start: { family: 'kill', target: 'any', role: undefined },
  stop: { family: 'restart', target: 'all', role: undefined },
  election: { family: 'pause', target: 'leader', role: undefined },
};

export function pointSpecOf(point: PointFault): StepSpec {
  const { way, source, statesMax } = point;
  const name = pointNameOf(point);
  const lagging = crashAtPointOf(point, 'kill').role;
  return {
    name,
    kind: name.fault,
    target: name.target,
    role: source?.fault === 'catch-up' ? lagging : undefined,
    family: nemesesOfWays[way],
    faults: faultsOf(point),
    optionalFaults: ['power-loss', ...(lagging ? ['restart'] : [])],
    condition: lagging && 'a write is accepted while the follower is cut off',
    point,
    // The sweep has only inferred what leads there, so it tries other points instead.
    retriesItself: statesMax !== undefined,
    seconds: 15,
    // It may need the duration of its action.
    bundle: source?.fault === 'action' ? source.id : undefined,
  };
}

function faultsOf(fault: PointFault): BasicFault[] {
  const { way, occasion, point } = fault;
  const needsKill = occasion === 'start' || way === 'fail';
  return [
    ...['crash-point', nemesesOfWays[way]].map((family) => ({
      family,
      target: 'any',
      role: undefined,
    })),
    ...(way === 'hold' ? [] : [crashAtPointOf(fault, needsKill ? 'kill' : crashKindAt(point))]),
    ...faultsLeadingTo(fault),
  ];
}

export const faultsLeadingTo = ({ occasion, source }: PointLead): BasicFault[] => [
  ...(occasion ? [faultsOfOccasions[occasion]] : []),
  ...(source ? faultsOfSource(source) : []),
];

function faultsOfSource(source: PointSource | PointFault): BasicFault[] {
  if (source.fault === 'crash-point') return faultsOf(source);
  return [
    {
      family: source.fault === 'action' ? source.id : 'partition',
      target: 'one',
      role: source.role,
    },
  ];
}
