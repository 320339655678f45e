/** `cluster.kill` and `cluster.losePower`: at once, or when the nodes get to a point. */
import { present } from '../../core/data/present.ts';
import { usageError } from '../../core/errors.ts';
import { type CrashKind, parseCrashPoint } from '../../core/faults/crash-point.ts';
import { allKept, isCrashState, linuxStates, randomState } from '../../core/faults/crash-state.ts';
import { evidenceOf } from '../../core/faults/evidence.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { PowerLossOptions } from '../../core/seams/scenario.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import { shown } from '../../core/text/shown.ts';
import type { StepControls } from '../controls.ts';
import { armSeconds } from '../steps/triggers.ts';
import { Unreached } from '../unreached.ts';
import { secondsMaxIn } from './arguments.ts';
import type { ScriptFaults } from './faults.ts';

interface Crash extends PowerLossOptions {
  readonly kind: CrashKind;
  readonly order: readonly NodeId[];
}

const defaultState = 'data-lost';

export function performCrash(
  controls: StepControls,
  faults: ScriptFaults,
  crash: Crash,
): Promise<void> {
  validate(crash);
  const { kind, order, at, state = defaultState } = crash;
  if (at !== undefined) return crashAt(controls, faults, crash);
  return faults.inject(kind, { target: 'all', order, ...(kind === 'power-loss' && { state }) });
}

function validate({ at, during, state = defaultState }: Crash): void {
  if (state !== randomState && !isCrashState(state))
    throw usageError(
      `${state} is not a state`,
      nearestHint(state, [...linuxStates, allKept, randomState]),
    );
  if (at !== undefined && parseCrashPoint(at) === undefined)
    throw usageError(`${at} is not a point`, "at: 'after-rename:snap/*.tmp'; docs/guides/disks.md");
  if (during === undefined) return;
  if (at === undefined) throw usageError('during leads to a point, so it needs at');
  if (typeof during !== 'function' && !['start', 'stop'].includes(during))
    throw usageError(`during is ${shown(during)}`, "'start', 'stop', or () => cluster.heal()");
}

async function crashAt(controls: StepControls, faults: ScriptFaults, crash: Crash): Promise<void> {
  const { kind, order, at, during, state } = crash;
  faults.require(kind);
  faults.require('crash-point');
  if (during === 'start') await requireDead(controls, order);
  // Without a named state, the first visit of the point will do.
  const choice = state === undefined ? { name: defaultState, patienceMs: 0 } : { name: state };
  const fault = {
    target: 'all',
    order,
    ...present({ at }),
    crash: kind,
    ...(kind === 'power-loss' && state !== randomState && { state: choice }),
    ...(typeof during === 'string'
      ? { during }
      : { actionMs: 1000 * secondsMaxIn(controls, crash) }),
  } as const;
  faults.forgetEvents();
  const crashing = controls.faults.attempt('crash-point', fault);
  const leading = typeof during === 'function' && controls.wait(armSeconds).then(during);
  // The trap must be gone before the round ends, also if what leads to it has failed.
  await Promise.allSettled([crashing, leading]);
  const { type, value } = await crashing;
  const { reachedBy = [], why = 'the crash could not be confirmed' } = evidenceOf(value);
  await leading;
  if (type !== 'ok' || reachedBy.length === 0) throw new Unreached(why);
}

async function requireDead({ environment }: StepControls, nodes: readonly NodeId[]): Promise<void> {
  for (const node of nodes) {
    if ((await environment.stateOf(node)) !== 'dead')
      throw usageError(`${node} cannot start, because it is not down`, 'kill it first');
  }
}
