/**
 * Turns a nemesis that the user has defined (`defineNemesis`) into one fault on one node. The
 * user's `start`, `stop` and `verify` steps are commands or functions; each runs with a timeout,
 * and its errors are reported as errors of the configuration.
 */
import { DspError, environmentError, messageOf, usageError } from '../../core/errors.ts';
import { errorOriginOf } from '../../core/host/origin.ts';
import { seededRandom } from '../../core/random.ts';
import type { Command, ExternalFault, FaultLedger } from '../../core/seams/external.ts';
import { shown } from '../../core/text/shown.ts';
import { isCommand } from '../../config/definitions/check-definition.ts';
import type { FaultContext, FaultStepContext } from '../../config/definitions/define-nemesis.ts';
import type { DefinedNemesis } from '../../config/definitions/definitions.ts';
import { checkedCommand, timeoutSecondsDefault } from '../../config/definitions/external-role.ts';

export interface FaultTarget extends Omit<FaultContext, 'random'> {
  readonly seed: string;
}

/** The command that a step runs; undefined if the step is a function, or absent. */
export function commandOfStep(
  { configPath, definition }: DefinedNemesis,
  stepName: 'start' | 'stop',
  faultTarget: FaultTarget,
): Command | undefined {
  const step = definition[stepName];
  if (step === undefined || typeof step === 'function') return undefined;
  const make = () => step.command(contextOf(faultTarget));
  return checkedCommand(`${configPath}.${stepName}.command`, faultTarget.node.id, make);
}

const contextOf = ({ seed, ...nodes }: FaultTarget): FaultContext => ({
  ...nodes,
  random: seededRandom(seed),
});

/**
 * Builds the fault without starting it. `ledger` runs its commands. `defined.place` is the path of
 * the definition in the configuration, for messages.
 */
export function customFault(
  defined: DefinedNemesis,
  faultTarget: FaultTarget,
  ledger: FaultLedger,
): ExternalFault {
  const { configPath, name, definition } = defined;
  const timeoutMs = Math.ceil((definition.timeoutSeconds ?? timeoutSecondsDefault) * 1000);
  const labelOf = (stepName: string) => `${stepName} of ${name} at ${faultTarget.node.id}`;
  /** Calls a step that is a function, and gives it `run` for commands of its own. */
  const call = (stepName: string, code: (context: FaultStepContext) => unknown) =>
    withTimeout(labelOf(stepName), timeoutMs, (signal) => {
      const run = async (command: unknown) => {
        signal.throwIfAborted();
        if (isCommand(command)) return ledger.run(labelOf(stepName), command, timeoutMs);
        throw usageError(
          `${configPath}.${stepName}: run takes a list of strings, not ${shown(command)}`,
        );
      };
      return code({ ...contextOf(faultTarget), run, signal });
    });
  const perform = async (stepName: 'start' | 'stop'): Promise<void> => {
    const step = definition[stepName];
    if (step === undefined) return;
    await (typeof step === 'function'
      ? call(stepName, step)
      : ledger.run(labelOf(stepName), commandOfStep(defined, stepName, faultTarget)!, timeoutMs));
  };
  const targets = faultTarget.targets.map(({ id }) => id).join(', ');
  // Stands in for `verify`, which a one-shot action does not have.
  let awaitsStop = false;
  return {
    name: `${name} of ${faultTarget.node.id}`,
    timeoutMs,
    apply() {
      awaitsStop = true;
      return perform('start');
    },
    async undo() {
      await perform('stop');
      awaitsStop = false;
    },
    // What the user must do by hand if dsp cannot undo the fault.
    undoneBy:
      commandOfStep(defined, 'stop', faultTarget) ??
      `what ${configPath}.stop does at ${faultTarget.node.host} (targets: ${targets})`,
    async isActive() {
      if (definition.verify === undefined) return awaitsStop;
      const result = await call('verify', (context) => definition.verify?.(context));
      if (typeof result === 'boolean') return result;
      throw usageError(
        `${configPath}.verify must return true or false, and returned ${shown(result)}`,
      );
    },
    noEffect: (step, lastError) =>
      environmentError(
        `${labelOf(step === 'apply' ? 'start' : 'stop')} had no effect within ${timeoutMs / 1000} s: ${lastError === undefined ? `verify returns ${step === 'undo'}` : messageOf(lastError)}`,
        `check ${configPath}; dsp.log has the output of its commands`,
      ),
  };
}

/**
 * Runs the user's code, and turns a timeout or a thrown error into an environment error. It stops
 * waiting at the timeout, so code that ignores its signal cannot delay the run.
 */
async function withTimeout(
  label: string,
  timeoutMs: number,
  work: (signal: AbortSignal) => unknown,
): Promise<unknown> {
  const limit = new AbortController();
  const timedOut = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    timedOut.reject(environmentError(`${label} did not finish within ${timeoutMs / 1000} s`));
    limit.abort();
  }, timeoutMs);
  try {
    return await Promise.race([work(limit.signal), timedOut.promise]);
  } catch (thrown) {
    if (thrown instanceof DspError) throw thrown;
    const origin = errorOriginOf(thrown);
    const hint = origin && `thrown at ${origin}`;
    throw environmentError(`${label} threw: ${messageOf(thrown)}`, hint, thrown);
  } finally {
    clearTimeout(timer);
  }
}
