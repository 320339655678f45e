/** Locates dsp's package, from the sources as well as from the build. */
import { runsFromSources } from '../core/host/origin.ts';

/** The folder of dsp's own package.json, with a trailing slash. */
export const packageFolder = new URL(runsFromSources ? '../../' : '../../../', import.meta.url);
