/** Verifies a change to Toxiproxy by comparing the server's state with what was requested. */
import { isDeepStrictEqual } from 'node:util';
import { harnessError } from '../../core/errors.ts';
import type { ProxyState, ToxicState } from './responses.ts';
import type { ProxySpec, ToxicSpec } from './toxics.ts';

/** Throws unless the server's proxy matches the request. */
export function verifyProxy(wanted: ProxySpec, actual: ProxyState | undefined): void {
  const { name, listen, upstream, enabled } = wanted;
  const expected = { name, upstream, enabled, ...(isExact(listen) ? { listen } : {}) };
  verifyFields(`proxy ${name}`, expected, actual);
}

/** Throws unless the server's toxic matches the request. */
export function verifyToxic(proxy: string, wanted: ToxicSpec, actual: ProxyState): void {
  const found = actual.toxics.find(({ name }) => name === wanted.name);
  verifyFields(
    `toxic ${wanted.name} of proxy ${proxy}`,
    withFloat32Toxicity(wanted),
    found && withFloat32Toxicity(found),
  );
}

/** Throws if the server still has a toxic with that name. */
export function verifyToxicRemoved(name: string, actual: ProxyState): void {
  if (!actual.toxics.some((toxic) => toxic.name === name)) return;
  throw harnessError(`Toxiproxy still shows toxic ${name} of ${actual.name} after its removal`);
}

function verifyFields(subject: string, expected: object, actual: object | undefined): void {
  const wanted = Object.entries(expected);
  const found = new Map<string, unknown>(Object.entries(actual ?? {}));
  const wrong = wanted.filter(([key, value]) => !isDeepStrictEqual(found.get(key), value));
  if (wrong.length === 0) return;
  const differences = wrong.map(
    ([key, value]) => `${key} is ${JSON.stringify(found.get(key))}, not ${JSON.stringify(value)}`,
  );
  throw harnessError(`Toxiproxy did not change ${subject} as asked: ${differences.join('; ')}`);
}

/** A listening address that the server returns unchanged: numeric, with a fixed port. */
const isExact = (listen: string): boolean => /^[\d.]+:0*[1-9]\d*$/.test(listen);

/** The server stores toxicities as 32-bit floats. */
const withFloat32Toxicity = <T extends Pick<ToxicState, 'toxicity'>>(toxic: T): T => ({
  ...toxic,
  toxicity: Math.fround(toxic.toxicity),
});
