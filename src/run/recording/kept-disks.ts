/**
 * Keeps the disks that the violations of a run refer to, as their faults left them. Served disks
 * save their images in a temporary folder, so a run without a violation leaves nothing.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { messageOf } from '../../core/errors.ts';
import type { AffectedDisk, DiskFault, KeptDisk } from '../../core/findings/disk-evidence.ts';
import { sampleFindings, signatureOf } from '../../core/findings/finding-title.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { redactor } from '../../redaction/current.ts';
import { readStart } from '../../runtimes/disks/node-start.ts';
import { imageTimesIn, readImage } from '../../runtimes/disks/served/restore-image.ts';
import { reapedFolder } from '../../runtimes/leftovers/snapshot-folder.ts';
import { readHistory } from '../../store/read-history.ts';
import { runFiles } from '../../store/run-folder.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';
import { keptFilesOf, writeKeptFiles } from './kept-files.ts';
import { startScript } from './start-script/start-script.ts';

const keptBytesMax = 400_000_000;

export class DiskKeeper implements Disposable {
  readonly #runFolder: string;
  readonly #keepsSecrets: boolean;
  #images: ReturnType<typeof reapedFolder> | undefined;
  #keptBytes = 0;

  /** `keepsSecrets` is for `--keep`, whose disks are not redacted. */
  constructor(runFolder: string, keepsSecrets: boolean) {
    this.#runFolder = runFolder;
    this.#keepsSecrets = keepsSecrets;
  }

  imageFolderOf(node: string): string {
    this.#images ??= reapedFolder();
    return resolve(this.#images.path, node);
  }

  /**
   * Keeps the disks of the first violation of each kind, and adds their paths to the findings.
   * `earlier` are the findings of the sweep's earlier clusters.
   */
  keepFor(verdict: VerdictFile, earlier: readonly Finding[] = []): VerdictFile {
    if (this.#images === undefined || verdict.verdict !== 'invalid' || verdict.interrupted)
      return verdict;
    const { originNs } = readHistory(this.#runFolder).header;
    const kept = new Set(earlier.filter(followsDiskFault).map(signatureOf));
    const violations = verdict.findings.filter(
      (each) => followsDiskFault(each) && !kept.has(signatureOf(each)),
    );
    const byEntry = new Map<number, DiskFault>();
    for (const fault of sampleFindings(violations, 0).flatMap(({ disks }) => disks!.faults)) {
      if (byEntry.has(fault.entry)) continue;
      const withKept = (disk: AffectedDisk): AffectedDisk => ({
        ...disk,
        kept: this.#keep(fault, disk, originNs),
      });
      byEntry.set(fault.entry, { ...fault, nodes: fault.nodes.map(withKept) });
    }
    const complete = (finding: Finding): Finding => {
      if (finding.disks === undefined) return finding;
      const faults = finding.disks.faults.map((fault) => byEntry.get(fault.entry) ?? fault);
      return { ...finding, disks: { ...finding.disks, faults } };
    };
    return { ...verdict, findings: verdict.findings.map(complete) };
  }

  #keep(fault: DiskFault, { node, isDown }: AffectedDisk, originNs: number): KeptDisk {
    const images = this.imageFolderOf(node);
    const folder = join(runFiles.disks, String(fault.entry), node);
    const path = join(this.#runFolder, folder);
    try {
      const times = imageTimesIn(images).filter(
        (each) => each > originNs + fault.fromNs && each < originNs + (fault.healedNs ?? Infinity),
      );
      const next = times.find((each) => each > originNs + fault.toNs);
      // Some faults start their node again themselves.
      const own = times.findLast((each) => each <= originNs + fault.toNs);
      const timeNs = isDown || fault.at !== undefined ? next : (own ?? next);
      if (timeNs === undefined)
        return { why: 'the fault ended without a restart; --keep keeps the final disks' };
      const image = readImage(images, timeNs);
      if ('why' in image) return image;
      if (this.#keptBytes + image.dataBytes > keptBytesMax)
        return { why: `a run keeps at most ${keptBytesMax / 1e6} MB of data` };
      this.#keptBytes += image.dataBytes;
      const files = keptFilesOf(image, this.#keepsSecrets);
      writeKeptFiles(files, path);
      const start = readStart(images, timeNs);
      // A server that starts on nothing would seem to have lost everything.
      const hasScript = start !== undefined && !files.lacksAllFiles;
      if (hasScript) writeFileSync(`${path}.sh`, startScript(node, start, files));
      const links = files.outwardLinks.map((link) => link.path);
      return {
        folder,
        hasScript,
        ...(files.leftOut.length > 0 && { leftOut: files.leftOut }),
        ...(links.length > 0 && { outwardLinks: links }),
      };
    } catch (error) {
      rmSync(path, { recursive: true, force: true });
      return { why: redactor().text(`it could not be written: ${messageOf(error)}`) };
    }
  }

  [Symbol.dispose](): void {
    this.#images?.[Symbol.dispose]();
  }
}

const followsDiskFault = ({ kind, disks }: Finding): boolean =>
  kind !== 'note' && disks !== undefined;

/** For a run that was copied from another machine or campaign. */
export function withoutKeptDisks(finding: Finding): Finding {
  const { disks } = finding;
  if (disks === undefined) return finding;
  const kept = { why: 'disks are not copied with a run' };
  const ofNode = (disk: AffectedDisk): AffectedDisk => (disk.kept ? { ...disk, kept } : disk);
  const ofFault = (fault: DiskFault): DiskFault => ({ ...fault, nodes: fault.nodes.map(ofNode) });
  return { ...finding, disks: { ...disks, faults: disks.faults.map(ofFault) } };
}
