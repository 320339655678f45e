/** Projects with a configuration, for the tests of the CI jobs that they get. */
import { readFileSync, realpathSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { initWithCi } from '../init-with-ci.ts';
import { folderWith, fullHost } from './folder.fixture.ts';
import type { InitOptions } from './survey.ts';
import type { CiService } from './workflow-text.ts';

export function project(files: Readonly<Record<string, string>>) {
  const { folder, holder } = folderWith(files);
  onTestFinished(() => rmSync(holder, { recursive: true }));
  const dsp = new URL('../../../', import.meta.url);
  return {
    folder,
    read: (file: string): unknown => parse(readFileSync(join(folder, file), 'utf8')),
    init: async (service: CiService, below = '', given: InitOptions = {}): Promise<string[]> => {
      const options = { host: fullHost, ...given };
      const results = initWithCi(service, join(folder, below), undefined, [], dsp, options);
      return (await Array.fromAsync(results))
        .flatMap(({ written }) => written)
        .map((path) => relative(realpathSync(folder), realpathSync(path)));
    },
  };
}

/** The source of a configuration with these fields of its system, and these settings. */
export const configOf = (system: string, settings = ''): string => `
  import { mysql, postgres, redis } from 'dsp-harness';
  const server = { command: ['./server'], ports: { client: 80 } };
  const client = { offers: ['get', 'put'], connect: () => ({}) };
  const pay = () => {};
  const actions = { workloads: { pay: { actions: { pay } } }, workload: 'pay' };
  export default { systems: { own: { ${system} } }, system: 'own', ${settings} };`;

export const clientless = '...server';
export const cluster = '...server, ...client';
export const running =
  "roles: { a: { addresses: { n1: '127.0.0.9' }, ports: { client: 80 } } }, ...client";
export const shop = 'roles: { db: postgres(), api: server }';
export const clusterConfig = configOf(cluster);
export const shopConfig = configOf(shop, "...actions, nemesis: ['sweep']");
