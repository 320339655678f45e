/** The type of a `start`'s value for each nemesis that the steps of a sweep inject. */
import type { KindDamage } from '../src/core/faults/disk-damage.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { ClockFault } from './clock-modes.ts';
import type { CrashPointFault } from './crash-point.ts';
import type { HeldWrite, LeaseFault } from './expired-lease.ts';
import type { TargetedLinks } from './link-targets.ts';
import type { MemberChangeFault } from './member-change/nemesis.ts';
import type { PartitionFault } from './partition.ts';
import type { Wiring } from './partition-wiring.ts';
import type { SlowDiskFault } from './slow-disk.ts';
import type { SuccessionFault } from './succession.ts';
import type { TargetedFault } from './targets.ts';
import type { UnresolvedNameFault } from './unresolved-name.ts';

interface OrderedNodes {
  readonly order: readonly NodeId[];
}

interface FaultValues {
  readonly partition:
    | PartitionFault
    | (OrderedNodes & { readonly wiring: Wiring; readonly shape?: string });
  readonly kill: TargetedFault & { readonly disk?: 'kept' | 'empty'; readonly again?: boolean };
  readonly 'power-loss': TargetedFault & { readonly state?: string | undefined };
  readonly pause: TargetedFault;
  readonly restart: OrderedNodes;
  readonly upgrade: OrderedNodes & { readonly back?: boolean };
  readonly succession: SuccessionFault;
  readonly membership: TargetedFault;
  readonly 'member-change': MemberChangeFault;
  readonly clock: TargetedFault & ClockFault;
  readonly 'slow-disk': TargetedFault & SlowDiskFault;
  readonly 'disk-full': TargetedFault;
  readonly 'disk-error': TargetedFault & {
    readonly of: 'sync' | 'write';
    readonly lasting?: boolean;
  };
  readonly 'disk-damage': TargetedFault &
    ({ readonly ofKind: KindDamage } | { readonly files?: string; readonly lasting?: boolean });
  readonly 'crash-point': CrashPointFault;
  readonly 'slow-link': TargetedLinks & {
    readonly kind: 'delay';
    readonly latencyMs: number;
    readonly jitterMs: number;
  };
  readonly 'expired-lease': LeaseFault | HeldWrite;
  readonly 'unresolved-name': UnresolvedNameFault;
  readonly 'new-address': TargetedFault;
}

/** Any object for a nemesis whose name is known only when the run has begun, such as an action. */
export type FaultValue<Family extends string> = Family extends keyof FaultValues
  ? FaultValues[Family]
  : object;
