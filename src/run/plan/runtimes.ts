/** Every runtime, by its name in `--runtime`. Its capabilities are known before it is created. */
import type { Plan } from '../../core/model/plan.ts';
import type { Runtime } from '../../core/seams/runtime.ts';
import type { System } from '../../core/seams/system.ts';
import { runtimeProfiles, type RuntimeProfile } from '../../runtimes/capabilities.ts';
import { dockerRuntime, notAContainer } from '../../runtimes/docker/runtime.ts';
import type { Delivery } from '../../runtimes/delivery.ts';
import { whyNotSimulated, simRuntime } from '../../simulator/runtime.ts';
import { simOptions, conditionsOf } from '../../simulator/options.ts';
import { notAProcess, processRuntime } from '../../runtimes/process/runtime.ts';
import { withStdioNodes } from '../../runtimes/stdio/processes.ts';

export interface RuntimeEntry extends RuntimeProfile {
  readonly description: string;
  /** Names and descriptions for `--option NAME=VALUE`. */
  readonly options: Readonly<Record<string, string>>;
  /** Why it cannot run the plan's system; undefined if it can. */
  refuses(system: System, plan: Plan): string | undefined;
  /** `onDelivery` is called for each message of a network that dsp simulates. */
  make(plan: Plan, onDelivery?: (delivery: Delivery) => void): Runtime;
}

export const runtimes = {
  process: {
    description: 'every node is a process of this host, every link a Toxiproxy proxy on loopback',
    ...runtimeProfiles.process,
    options: {},
    // A `stdio` system has nodes that exchange messages on stdin and stdout, as Maelstrom's do.
    refuses: (system, plan) => (system.stdio ? undefined : notAProcess(system, plan)),
    make: (plan, onDelivery) => withStdioNodes(processRuntime(plan), onDelivery),
  },
  docker: {
    description: 'every node is a container, every link a proxy of a Toxiproxy container',
    ...runtimeProfiles.docker,
    options: {},
    refuses: (system, plan) =>
      system.stdio
        ? `${system.name} runs as processes or in the simulator`
        : notAContainer(system, plan),
    make: dockerRuntime,
  },
  sim: {
    description:
      'every node and every link simulated in one process, in virtual time: a seed repeats a run exactly',
    ...runtimeProfiles.sim,
    options: simOptions,
    refuses(system, { options, seed }) {
      // Called only to throw for invalid `sim.*` options.
      conditionsOf(options, seed);
      if (system.clientProgram !== undefined)
        return `the client of ${system.name} is a program, which cannot use the simulator's network and time; use --runtime process or docker, or write connect in TypeScript`;
      return system.stdio ? undefined : whyNotSimulated(system);
    },
    make: (_, onDelivery) => simRuntime({ onDelivery }),
  },
} satisfies Record<keyof typeof runtimeProfiles, RuntimeEntry>;
