/** Converts the first Compose format, which has its services at the top level. */
import { asMapping, isMapping, type Mapping, mapValues } from './values.ts';

/** Returns a file of any later format as it is. */
export function inCurrentFormat(content: Mapping): Mapping {
  const { version = '1', ...services } = content;
  const entries = Object.entries(services);
  if (version !== '1' || entries.length === 0 || !entries.every(isService)) return content;
  return { services: mapValues(services, (service) => convertService(asMapping(service))) };
}

const isService = ([name, value]: [string, unknown]): boolean =>
  !/^(services|networks|volumes|secrets|configs)$/i.test(name) &&
  isMapping(value) &&
  ['image', 'build', 'extends'].some((key) => Object.hasOwn(value, key));

const convertService = ({ net, dockerfile, ...service }: Mapping): Mapping => ({
  ...service,
  ...(net !== undefined && { network_mode: net }),
  ...(dockerfile !== undefined && { build: { context: service['build'], dockerfile } }),
});
