/** Locates dsp's package, from the sources as well as from the build. */
import { readFileSync } from 'node:fs';
import { runsFromSources } from '../core/host/origin.ts';

/** The folder of dsp's own package.json, with a trailing slash. */
export const packageFolder = new URL(runsFromSources ? '../../' : '../../../', import.meta.url);

/** The text of dsp's own package.json. */
export const readManifest = (): string =>
  readFileSync(new URL('package.json', packageFolder), 'utf8');
