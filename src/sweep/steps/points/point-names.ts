/** Converts between faults at points and the ids of their steps. */
import { isFilePattern } from '../../../core/faults/crash-point.ts';
import { isCrashState } from '../../../core/faults/crash-state.ts';
import {
  crashPointOf,
  filesAndStateOf,
  kindOf,
  parseStepId,
  type PointStepId,
  printStepId,
  type StepId,
} from '../../../core/model/step-id.ts';
import type { SweepStep } from '../../../core/model/sweep.ts';
import { pointFault, type PointFault, type PointSource } from './point-fault.ts';

type SourceFinder = (name: string) => PointSource | undefined;

/** `sourceNamed` finds the ordinary steps that lead to points. */
export const parsePointStep = (name: string, sourceNamed: SourceFinder): PointFault | undefined =>
  pointFaultOf(parseStepId(name), sourceNamed);

function pointFaultOf(id: StepId, sourceNamed: SourceFinder): PointFault | undefined {
  if (id.form !== 'point') return undefined;
  const { source, occasion } = id;
  const fault = faultOf(id);
  if (fault === undefined) return undefined;
  if (source?.form === 'point') {
    const crash = pointFaultOf(source, sourceNamed);
    const isRecovery = crash?.way === 'crash' && fault.way !== 'hold';
    return isRecovery ? pointFault({ ...fault, occasion: 'start', source: crash }) : undefined;
  }
  const lead = source === undefined ? occasion : printStepId(source);
  // A user's task may be called `election` too.
  const ordinary = lead === undefined ? undefined : sourceNamed(lead);
  if (lead === undefined || ordinary) return pointFault({ ...fault, source: ordinary });
  if (occasion === undefined || occasion === 'first-start') return undefined;
  // Nothing is served during a start or a shutdown, so a held call would show nothing.
  if (fault.way === 'hold' && occasion !== 'election') return undefined;
  return pointFault({ ...fault, occasion });
}

function faultOf(id: PointStepId): Pick<PointFault, 'way' | 'point' | 'state'> | undefined {
  const { way, call, files, state } = id;
  if (way === 'before' || way === 'after') {
    const point = crashPointOf(id);
    return point && (state === undefined || isCrashState(state))
      ? { way: 'crash', point, state }
      : undefined;
  }
  if (state !== undefined || !isFilePattern(files) || (way === 'fail' && call === 'line'))
    return undefined;
  return { way, point: { call, files, moment: call === 'line' ? 'after' : 'before' } };
}

const occasionNouns = { start: 'a start', stop: 'a shutdown', election: 'an election' };

export function pointNameOf(fault: PointFault): SweepStep {
  const id = idOf(fault);
  const { occasion } = fault;
  const causes = [occasion && occasionNouns[occasion], id.source && printStepId(id.source)].filter(
    Boolean,
  );
  return {
    id: printStepId(id),
    fault: kindOf(id),
    target: filesAndStateOf(id),
    group: `crash points of ${causes.join(' that follows ') || 'the load'}`,
  };
}

const idOf = ({ way, point, occasion, state, source }: PointFault): PointStepId => ({
  form: 'point',
  source: source?.fault === 'crash-point' ? idOf(source) : source && parseStepId(source.id),
  occasion,
  way: way === 'crash' ? point.moment : way,
  call: point.call,
  files: point.files,
  state,
});
