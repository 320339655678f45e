/**
 * The types with which a `dsp.config.ts` defines a custom nemesis (a family of faults). dsp draws
 * the times and targets as for its built-in ones, and calls each function once per target.
 *
 * Square brackets in the comments give defaults.
 */
import type { Random } from '../../core/random.ts';
import type { TargetNode } from './define-role.ts';
import type { Awaitable } from './define-server.ts';
import type { SystemDefinition, RolesDefinition } from './define-system.ts';

/** One fault, at one of its targets. */
export interface FaultContext {
  readonly node: TargetNode;
  /** All nodes that the fault affects, including `node`. */
  readonly targets: readonly TargetNode[];
  /** The other nodes of the role of `node`. */
  readonly others: readonly TargetNode[];
  /** Draws the same values in every call for one fault, and in its replay. */
  readonly random: Random;
}

/** What the steps of a custom nemesis receive. */
export interface FaultStepContext extends FaultContext {
  /**
   * Runs a program without a shell, and writes its output to the run's log. Resolves with its
   * standard output; rejects unless it exits with 0 in time.
   */
  readonly run: (command: readonly string[]) => Promise<string>;
  /** Aborts at the time limit. */
  readonly signal: AbortSignal;
}

/**
 * A command, which dsp can print before the run and after a crash; or any code. `command` must be a
 * pure function.
 */
export type FaultStep =
  | { readonly command: (context: FaultContext) => readonly string[] }
  | ((context: FaultStepContext) => unknown);

/** A custom fault: how to start it and how to stop it. See `defineNemesis`. */
export interface NemesisDefinition {
  readonly description?: string;
  /** The only system that it runs on [any]. */
  readonly system?: SystemDefinition | RolesDefinition;
  /** The only role that it targets [every role that allows faults]. */
  readonly role?: string;
  /** The default of `--option NAME.target`, such as `'one,leader,minority'` [as for `kill`]. */
  readonly target?: string;
  /** The time limit of each call, and again of the wait for its effect [30]. */
  readonly timeoutSeconds?: number;
  /**
   * It restarts no node and removes no data that a node relies on. Events that break a pattern's
   * invariant across it are a violation if true, and a note if false [the run is `unknown`].
   */
  readonly keepsState?: boolean;
  readonly start: FaultStep;
  /** Also called after a `start` that failed, and again if the fault is still active. */
  readonly stop: FaultStep;
  /** Whether the fault is active at the node. It must check the real state, not a saved flag. */
  verify(context: FaultStepContext): Awaitable<boolean>;
}

/**
 * An action with no lasting state to verify, such as a compaction. It counts if `start` succeeds.
 */
export interface OneShotDefinition extends Omit<NemesisDefinition, 'stop' | 'verify'> {
  readonly stop?: FaultStep;
  readonly verify?: undefined;
  /** The system need not survive a crash during it, so no other fault may overlap it [false]. */
  readonly runsAlone?: boolean;
}

/** Adds types to a nemesis. It is checked when the file is loaded. */
export function defineNemesis(definition: NemesisDefinition): NemesisDefinition;
export function defineNemesis(definition: OneShotDefinition): OneShotDefinition;
export function defineNemesis(definition: object): object {
  return definition;
}
