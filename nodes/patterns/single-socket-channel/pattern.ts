/** Registry entry of the pattern Single Socket Channel. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { singleSocketChannelBugs } from './bugs.ts';
import { singleSocketChannelClues } from './clues.ts';
import { singleSocketChannelEvents } from './events.ts';
import { appendsArriveInOrder, oneConnectionToEachPeer } from './invariants.ts';
import { observedAppendsArriveInOrder, observedOneConnection } from './observed.ts';

export const singleSocketChannelPattern = {
  description: 'one connection to each peer keeps messages in order, over reconnects too',
  system: 'replicated-log',
  workload: 'log',
  nemeses: ['partition', 'slow-link', 'flaky-link'],
  bugs: singleSocketChannelBugs,
  events: singleSocketChannelEvents,
  invariants: [oneConnectionToEachPeer, appendsArriveInOrder],
  observed: [observedOneConnection, observedAppendsArriveInOrder],
  clues: singleSocketChannelClues,
} satisfies Pattern;
