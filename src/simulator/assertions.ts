/** Assertions and failpoints of simulated nodes, which call dsp directly. */
import { type Channel, firstTimes, isFiring, simulatorSlot } from '../assert/protocol.ts';
import type { NodeId } from '../core/model/ids.ts';
import type { ActiveFailpoints, Assertions } from '../core/seams/assertions.ts';
import { nsPerMs } from '../core/time.ts';
import { faultNodes, type Topology } from '../core/model/topology.ts';
import { Collector } from '../runtimes/assertions/collector.ts';
import type { VirtualTime } from './clock/virtual-time.ts';
import { currentProcess } from './process/node-process.ts';

/** The promises of a process that has ended still settle, and may see any state. */
function channelNow(): Channel | undefined {
  const process = currentProcess();
  return process?.state === 'dead' ? undefined : process?.assertions;
}

simulatorSlot().channel = {
  isNew: (kind, message, condition) => channelNow()?.isNew(kind, message, condition) === true,
  write: (line) => channelNow()?.write(line),
  fires: (name) => channelNow()?.fires(name) === true,
};

export interface SimulatedAssertions extends Assertions {
  readonly channelOf: (node: NodeId) => Channel;
}

export function simulatedAssertions(time: VirtualTime, topology: Topology): SimulatedAssertions {
  const collector = new Collector();
  const isNew = firstTimes();
  const strikable = faultNodes(topology);
  let fault: ActiveFailpoints | undefined;
  let moment = { atNs: -1, calls: 0 };
  /** It depends on the moment, so that leaving out an operation does not change other calls. */
  const fires = (node: NodeId, name: string): boolean => {
    if (fault === undefined || !strikable.includes(node)) return false;
    const atNs = Math.round(time.nowMs * nsPerMs);
    if (moment.atNs !== atNs) moment = { atNs, calls: 0 };
    if (!isFiring(fault, name, `${node}/${atNs}/${moment.calls++}`)) return false;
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
    flush: () => collector.damaged,
    activate: (given) => void (fault = given),
    firedCount: () => collector.firedCount,
    deactivate() {
      fault = undefined;
      return collector.takeFirings();
    },
  };
}
