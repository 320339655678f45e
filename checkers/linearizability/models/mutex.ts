/**
 * A lock: acquire and release. The holder is ignored, because a client that lost its connection may
 * return as another process.
 */
import { illegal, type Model } from '../model.ts';
import { unknownFunction } from './register.ts';
import { outcomeSuffix } from './values.ts';

type MutexCall = 'acquire' | 'release';

const functions: readonly string[] = ['acquire', 'release'] satisfies MutexCall[];

export const mutex = (): Model<boolean, MutexCall> => ({
  name: 'mutex',
  description: 'a lock with at most one holder at a time',
  functions,
  initial: false,
  call({ f }) {
    if (!functions.includes(f)) throw unknownFunction({ name: 'mutex', functions }, f);
    return f as MutexCall;
  },
  step(isHeld, call) {
    const mustBeHeld = call === 'release';
    return isHeld === mustBeHeld ? !isHeld : illegal;
  },
  effect: (call) => ({ needs: call === 'release', leaves: call === 'acquire' }),
  describeCall: (call, outcome) => `${call}${outcomeSuffix(outcome)}`,
  describeState: (isHeld) => (isHeld ? 'held' : 'free'),
});
