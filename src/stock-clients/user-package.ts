/** Loads a driver that dsp does not depend on from the user's project. */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { environmentError } from '../core/errors.ts';
import { stockClients } from '../core/model/stock-clients.ts';

/** Throws with the install command if the driver is missing, or lacks one of `usedExports`. */
export async function importDriver<Driver extends object>(
  client: 'kafka' | 'nats',
  folder: string,
  usedExports: readonly (keyof Driver & string)[],
): Promise<Driver> {
  const [name, version] = Object.entries<string>(stockClients[client].packages)[0]!;
  const install = `npm install --save-dev ${name}@${version}`;
  let path: string;
  try {
    path = createRequire(resolve(folder, 'package.json')).resolve(name);
  } catch {
    throw environmentError(`the stock client for ${client} needs the package ${name}`, install);
  }
  const driver = (await import(pathToFileURL(path).href)) as Driver;
  const missing = usedExports.find((each) => !(each in driver));
  if (missing !== undefined)
    throw environmentError(`the installed version of ${name} has no ${missing}`, install);
  return driver;
}
