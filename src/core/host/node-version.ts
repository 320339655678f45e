/** The Node that dsp needs. `bin/check-node.js` and `engines` have the same number. */
import { environmentError } from '../errors.ts';

export const nodeMajorMin = 26;

/** An older Node that can parse dsp would otherwise fail in the middle of a run. */
export function refuseOldNode(): void {
  const version = process.versions.node;
  if (Number.parseInt(version, 10) < nodeMajorMin)
    throw environmentError(`dsp needs Node ${nodeMajorMin} or newer, but this is Node ${version}`);
}
