/** One check of `dsp doctor`, and its result. */
import type { RuntimeName } from '../../core/seams/role.ts';
import type { Capability } from '../../core/seams/runtime.ts';

/** Checks one requirement; an error that it throws counts as `fail`. */
export type DoctorProbe = (context: ProbeContext) => Promise<DoctorResult>;

export interface ProbeContext {
  /** Where runs would be written. */
  readonly outFolder: string;
  /** Container images that replace the public ones, by name. */
  readonly images: Readonly<Record<string, string>>;
  /** The command line of the configuration's load. */
  readonly load?: string | undefined;
}

/** `warn`: something optional is missing. `fail`: dsp cannot run here. */
export interface DoctorResult {
  readonly status: 'ok' | 'warn' | 'fail';
  readonly description: string;
  readonly remedy?: string;
  /** The runtimes in which the checked feature does not work. */
  readonly unavailableIn?: readonly RuntimeName[];
  /** For `docker` and `networks`: what this daemon or host does not allow. */
  readonly missingCapabilities?: readonly Capability[];
}
