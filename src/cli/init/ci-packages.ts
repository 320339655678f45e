/** Finds the npm packages that a CI job must name, because the project has no package.json. */
import { createRequire, isBuiltin } from 'node:module';
import { join } from 'node:path';
import type * as oxc from 'rolldown/utils';
import { stockClients } from '../../core/model/stock-clients.ts';
import { fieldsOfManifest } from './package-json.ts';
import { readProjectFile } from './project-files.ts';

/**
 * The packages that the configuration's `code` imports, in the versions that are installed in
 * `folder`, and those of its stock client.
 */
export function configuredPackages(code: string, folder: string): string[] {
  // Loaded here, because few projects need it.
  const { parseSync } = createRequire(import.meta.url)('rolldown/utils') as typeof oxc;
  const imported = parseSync('dsp.config.ts', code)
    .module.staticImports.flatMap(
      ({ moduleRequest }) => packageName.exec(moduleRequest.value)?.[0] ?? [],
    )
    .filter((name) => name !== 'dsp-harness' && !isBuiltin(name))
    .map((name) => {
      const manifest = readProjectFile(join(folder, 'node_modules', name, 'package.json'));
      const { version } = fieldsOfManifest(manifest ?? '');
      return typeof version === 'string' ? `${name}@${version}` : name;
    });
  const client = /\bstockClient\s*:\s*(?:\{[^}]*?\bname\s*:\s*)?['"]([\w-]+)/.exec(code)?.[1];
  const ofClient = Object.entries(stockClients)
    .filter(([name]) => name === client)
    .flatMap(([, { packages }]) => Object.entries<string>(packages))
    .map(([name, version]) => `${name}@${version}`);
  return [...new Set([...imported, ...ofClient])];
}

const packageName = /^(@[\w.-]+\/)?\w[\w.-]*(?=\/|$)/;
