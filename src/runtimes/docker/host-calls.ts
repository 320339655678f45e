/**
 * Calls of the seam's `Clocks` and `Disks` as data, to be sent to the agent, which has access to
 * the nodes' disks.
 */
import type { Clocks, Disks } from '../../core/seams/host-faults.ts';

export interface HostCall {
  readonly of: 'clocks' | 'disks';
  readonly call: string;
  /** The node, and the call's other arguments. */
  readonly arguments: readonly unknown[];
}

type Calls<Of extends Clocks | Disks> = { readonly [Call in keyof Of]: true };

const clockCalls: Calls<Clocks> = {
  offset: true,
  drift: true,
  strobe: true,
  heal: true,
  read: true,
};
const diskCalls: Calls<Disks> = {
  losePower: true,
  damage: true,
  fail: true,
  repair: true,
  fill: true,
  free: true,
  slow: true,
  heal: true,
  read: true,
  activity: true,
};

type Answer = (call: HostCall) => Promise<unknown>;

/** Clocks and disks that forward each call to `answer`. */
export const calledBy = (answer: Answer): { readonly clocks: Clocks; readonly disks: Disks } => ({
  clocks: callable('clocks', clockCalls, answer),
  disks: callable('disks', diskCalls, answer),
});

const callable = <Of extends Clocks | Disks>(
  of: HostCall['of'],
  calls: Calls<Of>,
  answer: Answer,
): Of =>
  Object.fromEntries(
    Object.keys(calls).map((call) => [
      call,
      (...given: readonly unknown[]) => answer({ of, call, arguments: given }),
    ]),
  ) as unknown as Of;

export function perform(
  host: { readonly clocks: Clocks; readonly disks: Disks },
  { of, call, arguments: given }: HostCall,
): Promise<unknown> {
  const calls = host[of] as unknown as Record<string, (...given: unknown[]) => Promise<unknown>>;
  return calls[call]!(...given);
}
