/** Copies the files that may explain a failed test: run folders, logs and configurations. */
import * as fs from 'node:fs';
import { join } from 'node:path';

const installedFolders = new Set(['node_modules', '.venv']);

/** Larger files are programs, images or the files of a database. */
const fileBytesMax = 30_000_000;

/** Leaves out installed packages, large files, sockets and mounted file systems. */
export function copyFiles(from: string, to: string, device: number = fs.statSync(from).dev): void {
  fs.mkdirSync(to, { recursive: true });
  for (const name of fs.readdirSync(from)) {
    if (installedFolders.has(name)) continue;
    try {
      copyEntry(join(from, name), join(to, name), device);
    } catch {
      // A process of the failed test may still be running, and may have removed the entry.
    }
  }
}

function copyEntry(from: string, to: string, device: number): void {
  const stats = fs.lstatSync(from);
  if (stats.isDirectory()) {
    if (stats.dev === device) copyFiles(from, to, device);
  } else if (stats.isSymbolicLink()) {
    fs.symlinkSync(fs.readlinkSync(from), to);
  } else if (stats.isFile() && stats.size <= fileBytesMax) {
    fs.copyFileSync(from, to);
  }
}
