/** One fault of a user's nemesis at one node: its steps with their time limits and errors. */
import { DspError, environmentError, messageOf, usageError } from '../../core/errors.ts';
import { originOf } from '../../core/host/origin.ts';
import { seededRandom } from '../../core/random.ts';
import type { Command, ExternalFault, FaultLedger } from '../../core/seams/external.ts';
import { shown } from '../../core/text/shown.ts';
import { isCommand } from '../../config/definitions/check-definition.ts';
import type { FaultContext, FaultStepContext } from '../../config/definitions/define-nemesis.ts';
import type { DefinedNemesis } from '../../config/definitions/definitions.ts';
import { checkedCommand, timeoutSecondsDefault } from '../../config/definitions/external-role.ts';

export interface Strike extends Omit<FaultContext, 'random'> {
  readonly seed: string;
}

/** Undefined for a step that is code. */
export function commandOfStep(
  { place, definition }: DefinedNemesis,
  which: 'start' | 'stop',
  strike: Strike,
): Command | undefined {
  const step = definition[which];
  if (typeof step === 'function') return undefined;
  const make = () => step.command(contextOf(strike));
  return checkedCommand(`${place}.${which}.command`, strike.node.id, make);
}

const contextOf = ({ seed, ...nodes }: Strike): FaultContext => ({
  ...nodes,
  random: seededRandom(seed),
});

export function customFault(
  defined: DefinedNemesis,
  strike: Strike,
  ledger: FaultLedger,
): ExternalFault {
  const { place, name, definition } = defined;
  const timeoutMs = Math.ceil((definition.timeoutSeconds ?? timeoutSecondsDefault) * 1000);
  const labelOf = (which: string) => `${which} of ${name} at ${strike.node.id}`;
  const call = (which: string, code: (context: FaultStepContext) => unknown) =>
    withinLimit(labelOf(which), timeoutMs, (signal) => {
      const run = async (command: unknown) => {
        signal.throwIfAborted();
        if (isCommand(command)) return ledger.run(labelOf(which), command, timeoutMs);
        throw usageError(`${place}.${which}: run takes a list of strings, not ${shown(command)}`);
      };
      return code({ ...contextOf(strike), run, signal });
    });
  const perform = async (which: 'start' | 'stop'): Promise<void> => {
    const step = definition[which];
    await (typeof step === 'function'
      ? call(which, step)
      : ledger.run(labelOf(which), commandOfStep(defined, which, strike)!, timeoutMs));
  };
  const targets = strike.targets.map(({ id }) => id).join(', ');
  return {
    name: `${name} of ${strike.node.id}`,
    timeoutMs,
    apply: () => perform('start'),
    undo: () => perform('stop'),
    undoneBy:
      commandOfStep(defined, 'stop', strike) ??
      `what ${place}.stop does at ${strike.node.host} (targets: ${targets})`,
    async isActive() {
      const result = await call('verify', (context) => definition.verify(context));
      if (typeof result === 'boolean') return result;
      throw usageError(`${place}.verify must return true or false, and returned ${shown(result)}`);
    },
    noEffect: (step, lastError) =>
      environmentError(
        `${labelOf(step === 'apply' ? 'start' : 'stop')} had no effect within ${timeoutMs / 1000} s: ${lastError === undefined ? `verify returns ${step === 'undo'}` : messageOf(lastError)}`,
        `check ${place}; dsp.log has the output of its commands`,
      ),
  };
}

/** Code that ignores its signal cannot delay the run. */
async function withinLimit(
  label: string,
  timeoutMs: number,
  work: (signal: AbortSignal) => unknown,
): Promise<unknown> {
  const limit = new AbortController();
  const late = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    late.reject(environmentError(`${label} did not finish within ${timeoutMs / 1000} s`));
    limit.abort();
  }, timeoutMs);
  try {
    return await Promise.race([work(limit.signal), late.promise]);
  } catch (thrown) {
    if (thrown instanceof DspError) throw thrown;
    const origin = originOf(thrown);
    const hint = origin && `thrown at ${origin}`;
    throw environmentError(`${label} threw: ${messageOf(thrown)}`, hint, thrown);
  } finally {
    clearTimeout(timer);
  }
}
