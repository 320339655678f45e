/**
 * power-loss: nodes end as in a power failure, with unsynced data lost or torn; healing restarts
 * them on what is left. Their durable state survives, so a majority and even all nodes may be
 * affected. Together with `kill`, the first of the two to heal restarts all dead nodes: a dead node
 * does not show which fault ended it.
 */
import { usageError } from '../src/core/errors.ts';
import {
  allKept,
  isCrashState,
  isOutOfOrder,
  linuxStates,
  posixStates,
  randomState,
} from '../src/core/faults/crash-state.ts';
import { diskModelOf, diskModelOption } from '../src/core/faults/disk-model.ts';
import { nearestHint } from '../src/core/text/nearest.ts';
import { disksOf } from './clocks-and-disks.ts';
import { diskEffect } from './disk-effect.ts';
import { nodeFaultNemesis } from './node-fault.ts';
import type { Options } from './options.ts';
import { crashStateType } from './schema/common.ts';

/** The fields of a `start`, besides its targets. */
export interface PowerLossFields {
  /** The name of a crash state. Without one, the disk draws what becomes of each file. */
  readonly state?: string | undefined;
}

const stateOption = 'power-loss.state';

export const powerLoss = nodeFaultNemesis<PowerLossFields>({
  family: 'power-loss',
  description:
    'stops nodes as a power failure does, losing what they had not synced, and later restarts them on what is left',
  needs: ['nodes.kill', 'disks.lose-power'],
  stateAfter: 'dead',
  apply: (cluster, node, { state }) => disksOf(cluster).losePower(node, state),
  // The fault is a hit if the disk was in use, even if no bytes were lost: a server that syncs
  // every write loses nothing, and has passed the test.
  effect: (cluster, targets) => diskEffect(cluster, targets),
  undo: (nodes, node) => nodes.restart(node),

  options: {
    [stateOption]: `what is left of unsynced changes, such as data-lost, zeros or torn [${randomState}]`,
    ...diskModelOption,
  },
  parseOptions,
  fields: () => ({
    state: crashStateType().optional().describe('what is left of unsynced changes'),
  }),
});

function parseOptions(options: Options): PowerLossFields {
  const state = options[stateOption];
  if (state === undefined) return {};
  const names = [...linuxStates, ...posixStates, allKept, randomState];
  if (state !== randomState && !isCrashState(state))
    throw usageError(`option ${stateOption}: ${state} is not known`, nearestHint(state, names));
  if (posixStates.some((each) => each === state) && diskModelOf(options) !== 'posix')
    throw usageError(
      `option ${stateOption}: ext4 and XFS do not leave ${state}`,
      '--option disk.model=posix',
    );
  if (isOutOfOrder(state) && diskModelOf(options) === 'ordered')
    throw usageError(
      `option ${stateOption}: disk.model=ordered does not leave ${state}`,
      '--option disk.model=linux',
    );
  return { state };
}
