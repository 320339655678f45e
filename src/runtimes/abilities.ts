/** What each runtime can do, apart from its code, which commands that start no run do not load. */
import type { Capability } from '../core/seams/runtime.ts';
import type { System } from '../core/seams/system.ts';
import { commonCapabilities, hostCapabilities } from './capabilities.ts';

export interface Abilities {
  readonly capabilities: ReadonlySet<Capability>;
  /** Additional capabilities for nodes that are programs written against Env. */
  readonly programCapabilities: ReadonlySet<Capability>;
  /** Additional capabilities for servers. */
  readonly serverCapabilities: ReadonlySet<Capability>;
  /**
   * Whether time is virtual. If so, a seed repeats a run exactly, and concurrent runs do not affect
   * each other.
   */
  readonly isVirtual: boolean;
}

const ofRealNodes: Abilities = {
  capabilities: new Set(commonCapabilities),
  programCapabilities: new Set(hostCapabilities),
  serverCapabilities: new Set(['nodes.upgrade', ...hostCapabilities]),
  isVirtual: false,
};

const ofSimulator: Abilities = {
  capabilities: new Set([...commonCapabilities, ...hostCapabilities]),
  programCapabilities: new Set(),
  serverCapabilities: new Set(),
  isVirtual: true,
};

export const abilities = { process: ofRealNodes, docker: ofRealNodes, sim: ofSimulator };

/** Whether nodes are programs written against Env, or unmodified servers. */
export type NodeKind = System['node']['kind'];

/** The faults among these that the runtime cannot inject into nodes of this kind. */
export const missingCapabilities = (
  { capabilities, programCapabilities, serverCapabilities }: Abilities,
  kind: NodeKind,
  needs: readonly Capability[],
): readonly Capability[] => {
  const more = kind === 'program' ? programCapabilities : serverCapabilities;
  return needs.filter((need) => !capabilities.has(need) && !more.has(need));
};
