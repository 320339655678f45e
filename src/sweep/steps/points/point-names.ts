/**
 * The ids of steps at points. `catch-up:follower+after-rename:db@zeros` names what leads to the
 * point, the point with what happens there, and optionally a single state.
 */
import { parseCrashPoint, parseDiskCall } from '../../../core/faults/crash-point.ts';
import { isCrashState } from '../../../core/faults/crash-state.ts';
import type { SweepStep } from '../../../core/model/sweep.ts';
import { occasions, pointFault, type PointFault, type PointSource } from './point-fault.ts';

/** `sourceNamed` finds the ordinary steps that lead to points. */
export function parsePointStep(
  id: string,
  sourceNamed: (id: string) => PointSource | undefined,
): PointFault | undefined {
  const parts = id.split('+');
  const fault = parseFault(parts.pop()!);
  if (fault === undefined) return undefined;
  const occasion = occasions.find((each) => each === parts.at(-1));
  // A user's task may be called `election` too.
  const ordinary = sourceNamed(parts.join('+'));
  if (parts.length === 0 || ordinary) return pointFault({ ...fault, source: ordinary });
  // Nothing is served during a start or a shutdown, so a held call would show nothing.
  if (occasion === undefined || (fault.way === 'hold' && occasion !== 'election')) return undefined;
  if (parts.length === 1) return pointFault({ ...fault, occasion });
  const source = parsePointStep(parts.slice(0, -1).join('+'), sourceNamed);
  const isRecovery = occasion === 'start' && source?.way === 'crash';
  return isRecovery ? pointFault({ ...fault, occasion, source }) : undefined;
}

function parseFault(text: string): Pick<PointFault, 'way' | 'point' | 'state'> | undefined {
  const [name = '', state] = text.split('@');
  if (state !== undefined && !isCrashState(state)) return undefined;
  const point = parseCrashPoint(name);
  if (point !== undefined) return { way: 'crash', point, state };
  const way = (['fail', 'hold'] as const).find((each) => text.startsWith(`${each}-`));
  const call = way && parseDiskCall(text.slice(way.length + 1));
  if (!way || !call || (way === 'fail' && call.call === 'line')) return undefined;
  return { way, point: { ...call, moment: call.call === 'line' ? 'after' : 'before' } };
}

const occasionNouns = { start: 'a start', stop: 'a shutdown', election: 'an election' };

export function pointNameOf({ way, point, occasion, state, source }: PointFault): SweepStep {
  const sourceId = source?.fault === 'crash-point' ? pointNameOf(source).id : source?.id;
  const fault = `${way === 'crash' ? point.moment : way}-${point.call}`;
  const target = state === undefined ? point.files : `${point.files}@${state}`;
  const causes = [occasion && occasionNouns[occasion], sourceId].filter(Boolean);
  return {
    id: [sourceId, occasion, `${fault}:${target}`].filter(Boolean).join('+'),
    fault,
    target,
    group: `crash points of ${causes.join(' that follows ') || 'the load'}`,
  };
}
