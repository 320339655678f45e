/**
 * Adapts an external node, one that is already running, to the `RunningNode` interface.
 *
 * dsp cannot see its process, only whether it responds to a probe at its address. So the node
 * counts as dead or paused from when it stops responding after the user's command until it responds
 * again. The user's `ready` and `status` are not used, because they may also fail on a live node
 * that has no quorum.
 */
import { environmentError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { addressAt, roleAt } from '../../core/model/roles.ts';
import type { ExternalFault, FaultLedger } from '../../core/seams/external.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { RunningNode } from '../running-node.ts';
import { chooseProbe, isSilent, type NodeProbe } from './probe.ts';

const undoneBy = { kill: 'start', pause: 'resume' } as const;
type Fault = keyof typeof undoneBy;

/**
 * The first launch of a node only checks that it responds. A later one undoes its kill through the
 * ledger, which records the faults that must be undone.
 */
export function externalLauncher(spec: ClusterSpec): (id: NodeId) => Promise<RunningNode> {
  const probes = new Map<NodeId, NodeProbe>();
  return async (id) => {
    const ledger = spec.ledger!;
    if (probes.has(id)) await ledger.undo(faultName('kill', id));
    else probes.set(id, await chooseProbe(spec, id));
    return externalNode(spec, id, ledger, probes.get(id)!);
  };
}

function externalNode(
  spec: ClusterSpec,
  id: NodeId,
  ledger: FaultLedger,
  probe: NodeProbe,
): RunningNode {
  const { external, ports } = roleAt(spec, id);
  const { host, port } = external![id]!;
  const stateOf = (fault: Fault) => ledger.state(faultName(fault, id));
  const inject = async (fault: Fault): Promise<void> => {
    // Silence proves the fault only if the node responded just before it.
    if ((stateOf('kill') ?? stateOf('pause')) !== undefined || (await isSilent(probe)))
      throw new Error(`${id} did not respond before the ${fault}, so it was left alone`);
    await ledger.inject(faultOf(spec, id, fault, probe));
  };
  return {
    address: { ...addressAt(host, ports), port },
    probe,
    ended: new Promise(() => {}),
    async state() {
      if (stateOf('kill') === 'active') return 'dead';
      return stateOf('pause') === 'active' ? 'paused' : 'running';
    },
    kill: () => inject('kill'),
    pause: () => inject('pause'),
    resume: () => ledger.undo(faultName('pause', id)),
    signal: () => Promise.reject(new Error(`dsp cannot send signals to ${id}`)),
    output: () => '',
  };
}

const faultName = (fault: Fault, id: NodeId): string => `${fault} of ${id}`;

function faultOf(spec: ClusterSpec, id: NodeId, fault: Fault, probe: NodeProbe): ExternalFault {
  const ledger = spec.ledger!;
  const node = roleAt(spec, id).external![id]!;
  const { commands, timeoutMs } = node;
  const undo = undoneBy[fault];
  if (commands[fault] === undefined) throw new Error(`${id} has no ${fault} command`);
  const run = async (name: Fault | typeof undo) =>
    void (await ledger.run(`the ${name} command of ${id}`, commands[name]!, timeoutMs));
  const where = `at ${node.endpoint} ${timeoutMs / 1000} s after`;
  return {
    name: faultName(fault, id),
    timeoutMs,
    apply: () => run(fault),
    undo: () => run(undo),
    undoneBy: commands[undo]!,
    isActive: () => isSilent(probe),
    noEffect: (step) =>
      step === 'apply'
        ? environmentError(
            `${id} still responds ${where} its ${fault} command`,
            `check commands.${fault}, and that nothing restarts the node automatically; dsp.log has the output`,
          )
        : environmentError(
            `${id} does not respond ${where} its ${undo} command`,
            `either commands.${undo} did nothing, or the node cannot come back: see its own log, and dsp.log; commandTimeoutSeconds gives it more time`,
          ),
  };
}
