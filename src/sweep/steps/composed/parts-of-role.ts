/** Finds the parts that suit a role: dsp's own for its events and actions, and the user's. */
import { memberChangeFamily } from '../../../../nemeses/member-change/nemesis.ts';
import { usageError } from '../../../core/errors.ts';
import { usesEnv } from '../../../core/model/roles.ts';
import { declaredRolesIn } from '../../../core/model/seen-traffic.ts';
import { snapshotInstalled, snapshotTaken } from '../../../core/model/system-events.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { StepPart } from '../../../core/seams/step-parts.ts';
import { nearestHint } from '../../../core/text/nearest.ts';
import { roleDeclarationOf } from '../../../run/events/declarations.ts';
import type { SweptSystem } from '../../planner/system.ts';
import { whyNoMemberChange } from '../membership/scenarios.ts';
import { familiesOfPart } from './combinations.ts';
import { builtInParts } from './registry.ts';

/** With `everyEvent`, also for the events that no load is known to cause. */
export function partsOf(
  role: RoleNodes,
  system: SweptSystem,
  { everyEvent = false } = {},
): StepPart[] {
  const { stepParts = [] } = system.resolved.sweep!;
  const declared = eventsOf(declaredRolesIn(role.name), system);
  const isOfLoad = (name: string): boolean =>
    everyEvent || name === snapshotTaken || system.eventsOfCalm?.includes(name) === true;
  const events = declared.filter((name) => name !== snapshotInstalled && isOfLoad(name));
  const parts = [...builtInParts(events, actionsOf(role, system)), ...stepParts];
  for (const part of stepParts) validate(part, parts, system);
  const mayChangeMembers = whyNoMemberChange(role, system) === undefined;
  return parts
    .filter(({ needs }) => needs?.events?.every((name) => declared.includes(name)) ?? true)
    .filter((part) => mayChangeMembers || !familiesOfPart(part).includes(memberChangeFamily));
}

/** The demos declare none, and a simulation counts none. */
function eventsOf(roleNames: readonly string[], { resolved }: SweptSystem): string[] {
  if (resolved.runtime.isVirtual || usesEnv(resolved.system)) return [];
  const counted = roleNames.flatMap((name) => roleDeclarationOf(resolved.system, name).counted);
  return [...new Set(counted.map(({ name }) => name))];
}

const actionsOf = (role: RoleNodes, { resolved }: SweptSystem): string[] =>
  resolved.nemeses
    .filter((each) => each.drawFault !== undefined && each.isOneShot && !each.runsAlone)
    .filter(({ custom }) => !custom?.role || declaredRolesIn(role.name).includes(custom.role))
    .map(({ family }) => family);

function validate(part: StepPart, all: readonly StepPart[], system: SweptSystem): void {
  const { kind, name, needs } = part;
  if (all.filter((other) => other.name === name).length > 1)
    throw usageError(`stepParts: the name ${name} is taken`, 'choose another one');
  if (system.resolved.runtime.isVirtual || usesEnv(system.resolved.system)) return;
  const declared = eventsOf(Object.keys(system.resolved.system.roles), system);
  const unknown = needs?.events?.find((event) => !declared.includes(event));
  if (unknown !== undefined)
    throw usageError(
      `${kind} ${name} needs the event ${unknown}, which the system does not declare`,
      declared.length > 0 ? nearestHint(unknown, declared) : 'declare it in `events`',
    );
}
