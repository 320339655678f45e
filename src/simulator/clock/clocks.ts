/** Implements clock faults (the runtime's `Clocks` interface) for simulated hosts. */
import type { Clocks } from '../../core/seams/host-faults.ts';
import type { Simulation } from '../simulation.ts';

export const simulatedClocks = (simulation: Simulation): Clocks => ({
  offset: async (node, offsetMs) => simulation.clock(node).offset(offsetMs),
  drift: async (node, rate) => simulation.clock(node).drift(rate),
  strobe: async (node, offsetMs, periodMs) => simulation.clock(node).strobe(offsetMs, periodMs),
  heal: async (node) => simulation.clock(node).heal(),
  read: async (node) => ({
    wallMs: simulation.clock(node).wallNow(),
    monotonicMs: simulation.clock(node).monotonicNow(),
    trueMs: simulation.clock(node).trueDate(),
  }),
});
