/** The parts of composed steps. A new one is a definition and a line here. */
import type { StepPart } from '../../../core/seams/step-parts.ts';
import { peerAway, quietRestart, victimLeads } from './endings.ts';
import { action, cut, kill, killOfAll, pause, powerLoss, powerLossOfAll } from './faults.ts';
import {
  afterEvent,
  duringAction,
  justElected,
  justInstalled,
  longTail,
  onlyCopy,
  stalledFollowers,
} from './situations.ts';

/** Some parts exist once for each of a system's declared events, or one-shot actions. */
export const builtInParts = (events: readonly string[], actions: readonly string[]): StepPart[] => [
  onlyCopy,
  longTail,
  justInstalled,
  justElected,
  stalledFollowers,
  ...events.map(afterEvent),
  ...actions.map(duringAction),

  kill,
  powerLoss,
  cut,
  pause,
  powerLossOfAll,
  killOfAll,
  ...actions.map(action),

  peerAway,
  victimLeads,
  quietRestart,
];
