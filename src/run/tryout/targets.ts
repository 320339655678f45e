/** Which nodes a tryout may cut off and restart, and whether it can call them. */
import { command } from '../../../workloads/command.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { ActiveRun } from '../phases/active-run.ts';

/** The roles that allow faults, those of the clients first. Running clusters are left alone. */
export const targetRoles = ({ cluster }: ActiveRun): RoleNodes[] =>
  cluster.topology.roles
    .filter(({ faults, job, external }) => faults && !job && external !== true)
    .toSorted((a, b) => Number(b.servesClients) - Number(a.servesClients));

export const noTargets = 'no node that dsp started allows faults';

/** A command is the load, and a tryout does not run it. */
export const lacksClient = ({ resolved }: ActiveRun): boolean => resolved.workload === command;
