/**
 * `clockSkewMsMax`: the other promises hold while a wall clock is wrong.
 *
 * A wrong clock stays for several steps, so most bugs can show under one without needing it. Only a
 * node that exits as soon as its clock has jumped points to the clock. Any other violation breaks
 * the promise that it contradicts, and leaves this one in doubt.
 */
import type { PromiseDefinition } from './definition.ts';
import { showsLosses, whyLossesUnjudged } from './losses.ts';

const dayMs = 86_400_000;
/** Guards of the clock commonly compare it every second or two. */
const reactionSecondsMax = 5;

export const clockSkewMsMax: PromiseDefinition<number> = {
  what: "The other promises hold while a node's wall clock is wrong by this much",
  values: 'milliseconds; `0` leaves clocks alone',
  assumed: '`60000`',
  needs:
    'a workload that shows a lost write, and a step with a wrong clock, which `dsp doctor` checks that this host allows',
  untested: 'no clock-skew step was completed',

  expected: 'a whole number of milliseconds, up to a day',
  accepts: (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) <= dayMs,
  samples: [20_000],
  disclaimer: 0,

  isJudgedBy: showsLosses,
  whyUnjudged: whyLossesUnjudged,

  unpromisedFaults: (value) => (value === 0 ? ['clock'] : []),
  hostNeed: () => 'clocks',
  isOnlyForSweeps: true,
  // The other steps with a wrong clock may use a smaller offset.
  isTestedBy: ({ kind }) => kind === 'clock-back' || kind === 'clock-ahead',

  isBrokenBy: ({ exit }) => exit?.family === 'clock' && exit.seconds <= reactionSecondsMax,
  isDoubtedBy: ({ finding, step }) =>
    finding.faults !== undefined && (finding.faults.includes('clock') || step?.after !== undefined),
  weakerFor: () => 0,
};
