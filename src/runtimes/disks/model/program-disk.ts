/** Creates the disk of a simulated program or a demo program. */
import type { DiskModel } from '../../../core/faults/disk-model.ts';
import { SimulatedDisk } from './disk.ts';
import { FileTree } from './file-tree.ts';
import { MetadataJournal } from './linux/metadata-journal.ts';

/** A name always needs a sync of its folder, because the program may run on any file system. */
export function programDisk(model: DiskModel, syncMs: number, nowMs: () => number): SimulatedDisk {
  const guarantees = model === 'posix' ? 'posix' : 'posix-names';
  const writeOrder = model === 'ordered' ? 'in-order' : 'any-order';
  const journal = new MetadataJournal(nowMs, guarantees, writeOrder);
  return new SimulatedDisk(syncMs, new FileTree(journal));
}
