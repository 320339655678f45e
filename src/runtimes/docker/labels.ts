/**
 * The labels that every Docker object of a run gets at its creation. They are enough for users,
 * `dsp clean` and the reaper (the process that cleans up after a run) to find the objects again.
 */
import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import { type ControllerState, controllerState, thisController } from '../leftovers/controller.ts';

/** The label names; `dsp.run` is the one to search for. */
export const label = {
  run: 'dsp.run',
  /** Identifies the controller, the dsp process that started the run. */
  controller: 'dsp.controller',
  /** The run's results folder. */
  folder: 'dsp.folder',
  /** A description for users: `node n1`, `toxiproxy`, … */
  role: 'dsp.role',
} as const;

export type Labels = Readonly<Record<string, string>>;

/** An id that no other run on this daemon has. */
export const freshRunId = (): string => randomBytes(4).toString('hex');

/** The labels for everything that a run of this process creates. */
export const runLabels = (runId: string, folder: string): Labels => ({
  [label.run]: runId,
  [label.controller]: thisController(),
  [label.folder]: resolve(folder),
});

/** The state of the controller of the run that has these labels. */
export const runStateOf = (labels: Labels): ControllerState =>
  controllerState(labels[label.controller] ?? '', labels[label.folder] ?? '');
