/** The entry point of the command line. */
import { writeSync } from 'node:fs';
import { exitStatus } from '../core/errors.ts';
import { readManifest } from './package-folder.ts';

/** Runs the command in `argv` and sets the process's exit status. */
export async function main(argv: readonly string[] = process.argv.slice(2)): Promise<void> {
  if (argv[0] === '--version' && printVersion()) {
    process.exitCode = exitStatus.valid;
    return;
  }
  const { runCommand } = await import('./run-command.ts');
  await runCommand(argv);
}

/**
 * Prints what oclif would, in less time than oclif or `process.stdout` take to load. Returns false
 * if stdout is closed or full, which the normal path handles.
 */
function printVersion(): boolean {
  const { name, version } = JSON.parse(readManifest()) as { name: string; version: string };
  try {
    writeSync(
      1,
      `${name}/${version} ${process.platform}-${process.arch} node-${process.version}\n`,
    );
    return true;
  } catch {
    return false;
  }
}
