/** Selects the source files of the system under test, for which coverage is counted. */
import type { System } from '../../core/seams/system.ts';
import { isDspFile } from '../../core/host/origin.ts';
import { usesEnv } from '../../core/model/roles.ts';

export interface CoverageFilter {
  readonly system: string;
  readonly isDemo: boolean;
  readonly has: (path: string) => boolean;
}

/** Files that describe or check a demo system, and its planted bugs. They are not counted. */
const excludedDemoFiles =
  /\/(bugs|clues|events|invariants|pattern|system|committed-entries-stay)\.ts$/;

/**
 * For one of dsp's demo systems (`usesEnv`), selects its own folder, the shared kit and its
 * patterns. For any other system, selects everything except dependencies and dsp itself.
 */
export function coverageFilterOf(system: System): CoverageFilter {
  const isDemo = usesEnv(system);
  const folders = [system.name, 'kit', ...system.patterns.map((name) => `patterns/${name}`)];
  const has = isDemo
    ? (path: string) =>
        folders.some((folder) => path.includes(`/nodes/${folder}/`)) &&
        !excludedDemoFiles.test(path)
    : (path: string) => !/\/node_modules\/|\/recorder\.cjs$/.test(path) && !isDspFile(path);
  return { system: system.name, isDemo, has };
}
