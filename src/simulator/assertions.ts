/**
 * Collects the assertions of simulated nodes and decides when their failpoints fire. A failpoint is
 * a named point in a node's code at which dsp may inject a failure.
 *
 * Nodes report through a `AssertionChannel`. Simulated nodes run in dsp's process, so
 * `dsp-harness/assert` calls this module directly.
 */
import {
  type AssertionChannel,
  firstOccurrenceFilter,
  isFiring,
  simulatorSlot,
} from '../assert/protocol.ts';
import type { NodeId } from '../core/model/ids.ts';
import type { ActiveFailpoints, Assertions } from '../core/seams/assertions.ts';
import { nsPerMs } from '../core/time.ts';
import { faultNodes, type Topology } from '../core/model/topology.ts';
import { AssertionCollector } from '../runtimes/assertions/collector.ts';
import type { VirtualTime } from './clock/virtual-time.ts';
import { currentProcess } from './process/node-process.ts';

/**
 * The channel of the node that is running. A dead process has none, because its promises still
 * settle and may assert on any state.
 */
function currentChannel(): AssertionChannel | undefined {
  const process = currentProcess();
  return process?.state === 'dead' ? undefined : process?.assertions;
}

// `dsp-harness/assert` finds its channel in this slot. All nodes share the slot, so the channel
// forwards each call to the node that is running.
simulatorSlot().channel = {
  isNew: (kind, message, condition) => currentChannel()?.isNew(kind, message, condition) === true,
  write: (line) => currentChannel()?.write(line),
  fires: (name) => currentChannel()?.fires(name) === true,
};

export interface SimulatedAssertions extends Assertions {
  readonly channelOf: (node: NodeId) => AssertionChannel;
}

export function simulatedAssertions(time: VirtualTime, topology: Topology): SimulatedAssertions {
  const collector = new AssertionCollector();
  const isNew = firstOccurrenceFilter();
  const eligibleNodes = faultNodes(topology);
  let activeFailpoints: ActiveFailpoints | undefined;
  /** The virtual time of the latest decision, and how many decisions were made at that time. */
  let moment = { atNs: -1, calls: 0 };
  /**
   * Decides whether a failpoint fires now, and records it if so. The decision depends on the
   * virtual time, not on a global call count, so removing an operation from a run does not change
   * the other decisions.
   */
  const fires = (node: NodeId, name: string): boolean => {
    if (activeFailpoints === undefined || !eligibleNodes.includes(node)) return false;
    const atNs = Math.round(time.nowMs * nsPerMs);
    if (moment.atNs !== atNs) moment = { atNs, calls: 0 };
    const decisionKey = `${node}/${atNs}/${moment.calls}`;
    moment.calls += 1;
    if (!isFiring(activeFailpoints, name, decisionKey)) return false;
    collector.fired({ name, node, atNs });
    return true;
  };
  return {
    channelOf: (node) => ({
      isNew,
      write: (line) => collector.line(line, node),
      fires: (name) => fires(node, name),
    }),
    listen: collector.listen,
    // Assertions reach the collector at once, so there is nothing to flush.
    flush: () => collector.damaged,
    activate: (failpoints) => void (activeFailpoints = failpoints),
    firedCount: () => collector.firedCount,
    deactivate() {
      activeFailpoints = undefined;
      return collector.takeFirings();
    },
  };
}
