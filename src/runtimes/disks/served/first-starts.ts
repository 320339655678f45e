/** Reports the progress of a cluster's start to its served disks, and collects their points. */
import type { NodeId } from '../../../core/model/ids.ts';
import { roleAt } from '../../../core/model/roles.ts';
import type { FirstStart } from '../../../core/seams/first-start.ts';
import type { ClusterSpec } from '../../../core/seams/runtime.ts';
import { hostDate } from '../../../core/time.ts';
import type { DiskInjector, FirstStartHooks } from '../../nodes.ts';
import type { Launch } from '../../running-node.ts';
import type { Machines } from '../machines.ts';
import type { DiskProcess } from './disk-process.ts';
import { withFirstStartCrash } from './first-start-crash.ts';

export class FirstStarts implements FirstStartHooks {
  readonly #spec: ClusterSpec;
  readonly #diskOf: (node: NodeId) => DiskProcess;
  readonly #machines: Machines;
  readonly #seen = new Map<NodeId, FirstStart>();
  #isSetUp = false;

  constructor(spec: ClusterSpec, diskOf: (node: NodeId) => DiskProcess, machines: Machines) {
    this.#spec = spec;
    this.#diskOf = diskOf;
    this.#machines = machines;
  }

  of(node: NodeId): FirstStart | undefined {
    return this.#seen.get(node);
  }

  withCrash(launch: Launch, emptyDisk: DiskInjector['emptyDisk'], signal: AbortSignal): Launch {
    const { firstStartCrash: crash, runFolder } = this.#spec;
    if (crash === undefined) return launch;
    const { disk } = this.#diskOf(crash.node);
    const empty = (): Promise<boolean> => emptyDisk(crash.node, hostDate());
    const reboot = (): void => this.#machines.reboot(crash.node);
    return withFirstStartCrash(launch, { ...crash, runFolder }, { disk, empty, reboot }, signal);
  }

  /** A ready-made database starts from dsp's template, so its first start is not under test. */
  onReady(node: NodeId): void {
    if (this.#isSetUp || roleAt(this.#spec, node).readyMade) return;
    const { disk } = this.#diskOf(node);
    // If the disk's process has failed, its next call reports that.
    void disk.endFirstStart().catch(() => {});
  }

  async endSetUp(): Promise<void> {
    this.#isSetUp = true;
    const endAt = async (node: NodeId): Promise<void> => {
      const { disk } = this.#diskOf(node);
      const [start] = await Promise.all([disk.endSetUp(), disk.ready()]);
      if (start) this.#seen.set(node, start);
    };
    await Promise.all(this.#spec.topology.nodes.map(endAt));
  }
}
