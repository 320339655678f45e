/** Finds the declared promises that this host cannot test. No whole sweep can then pass on it. */
import { commandLoadOf } from '../core/model/command-load.ts';
import { modeNameOf } from '../core/model/mode-traits.ts';
import type { Plan } from '../core/model/plan.ts';
import { hasExternalRoles, usesEnv } from '../core/model/roles.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import type { HostNeed } from '../core/promises/definition.ts';
import { isDisclaimed, promisesIn, promiseText } from '../core/promises/registry.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { resolvePlan } from '../run/plan/plan.ts';
import { isPartOfSweep } from '../run/verdict/sweep-required.ts';
import { whyNoClockFaults, whyNoDiskFaults } from '../runtimes/optional-faults.ts';

/** Warnings for the user. Empty if the host can test every declared promise. */
export async function hostLimitsOf(
  plan: Plan,
  definitions: Definitions,
  out: string,
): Promise<string[]> {
  if (plan.promises === undefined || modeNameOf(plan) !== 'sweep' || isPartOfSweep(plan)) return [];
  const { system } = resolvePlan(plan, definitions);
  if (traitsOf(plan.runtime).isVirtual || usesEnv(system) || hasExternalRoles(system)) return [];
  const { values, origins } = plan.promises;
  const declared = promisesIn(values).filter(
    (each) =>
      origins[each.name] === 'declared' && !isDisclaimed(each) && commandLoadOf(plan) === undefined,
  );
  const byNeed = Map.groupBy(declared, ({ definition, value }) => definition.hostNeed?.(value));
  const lines: string[] = [];
  for (const [need, promises] of byNeed) {
    const why = need && (await whyLacking(need, plan, out));
    if (why === undefined) continue;
    const texts = promises.map(promiseText).join(', nor ');
    lines.push(`warning: this host cannot test ${texts}, so the sweep cannot pass: ${why}`);
  }
  return lines.length === 0 ? [] : [...lines, remedy];
}

const remedy = '  hint: dsp container sweep allows every fault; or remove the promise';

async function whyLacking(need: HostNeed, plan: Plan, out: string): Promise<string | undefined> {
  const nodes = traitsOf(plan.runtime).usesImages ? 'containers' : 'processes';
  const why = await (need === 'disks' ? whyNoDiskFaults(nodes) : whyNoClockFaults(nodes));
  if (why !== undefined || nodes === 'processes') return why;
  const { whyProcessesHidden } = await import('../runtimes/docker/shows-processes.ts');
  return whyProcessesHidden(plan.images, out);
}
