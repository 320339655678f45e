/** `--workload all`: every workload whose calls the system offers. */
import { loadConfig } from '../config/load.ts';
import { fields } from '../core/data/fields.ts';
import { DspError } from '../core/errors.ts';
import type { Plan } from '../core/model/plan.ts';
import { runsOn } from '../run/clients/session-calls.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { printMessage } from './output.ts';
import type { ParsedFlags } from './select-pattern.ts';

const all = 'all';

/**
 * Removes the flag if it is `--workload all`, so that the other sources name the first workload.
 * A user's workload of that name takes precedence.
 */
export async function splitAllWorkloads<Flags extends ParsedFlags>(
  flags: Flags,
): Promise<{ readonly flags: Flags; readonly hasAllWorkloads: boolean }> {
  const unchanged = { flags, hasAllWorkloads: false };
  if (String(flags['workload']) !== all) return unchanged;
  const file = await loadConfig(flags['config'] as string | undefined, process.cwd());
  if (Object.hasOwn(fields(file?.workloads), all)) return unchanged;
  return { flags: { ...flags, workload: undefined }, hasAllWorkloads: true };
}

/**
 * The workloads of a system, beginning with the `preferred` one. If there are none, it is the only
 * one, and its plan says what is wrong.
 */
export function workloadsOfSystem(
  systemName: string,
  preferred: string,
  { systems, workloads }: Definitions,
): string[] {
  if (!Object.hasOwn(systems, systemName) || !Object.hasOwn(workloads, preferred))
    return [preferred];
  const names = Object.values(workloads)
    .filter((workload) => runsOn(workload, systems[systemName]!))
    .map(({ name }) => name);
  if (names.length === 0) return [preferred];
  return names.includes(preferred) ? [...new Set([preferred, ...names])] : names;
}

/** Leaves out each workload that the other settings do not suit. Prints which ones are left. */
export function withOtherWorkloads(
  first: Plan,
  others: readonly string[],
  planOf: (workload: string) => Plan,
): Plan[] {
  const plans = [first];
  for (const workload of others) {
    try {
      plans.push(planOf(workload));
    } catch (thrown) {
      if (!(thrown instanceof DspError) || thrown.code !== 'usage') throw thrown;
      printMessage(`dsp: --workload ${all} leaves out ${workload}: ${thrown.message}`);
    }
  }
  printMessage(`dsp: --workload ${all} selects ${plans.map((plan) => plan.workload).join(', ')}`);
  return plans;
}
