/** What the checks of this folder are given, and what they find. */
import type { Service } from '../../project/service.ts';
import type { Setting } from '../../project/settings.ts';

/** A part of a service that dsp cannot honour, and on which the project's connections depend. */
export interface ReachObstacle {
  /** The service's key, and a word on the line in question. */
  readonly at: readonly [key: string, word?: string];
  readonly problem: string;
  readonly hint: string;
}

export interface ReachContext {
  /** All services, with their settings as the configuration leaves them. */
  readonly services: readonly Service[];
  /** The other members of the service's cluster. */
  readonly peersOf: (service: Service) => readonly Service[];
  /** The ports at which the service is known to listen. */
  readonly portsOf: (service: Service) => readonly number[];
  /** Whether the configuration provides this host name or port, in `outside` or as a role. */
  readonly isOutside: (hostOrPort: string | number) => boolean;
}

export type ReachCheck = (service: Service, context: ReachContext) => ReachObstacle | undefined;

/** `text` is the part of the setting's value that matters. */
export const positionOfSetting = (
  { source: [key, name] }: Setting,
  text: string,
): ReachObstacle['at'] => [key, name ?? text];
