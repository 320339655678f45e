/** What the generator of CI jobs knows about the loaded configuration. */

export interface JobConfiguration {
  readonly isSimulated: boolean;
  /** Its runtime starts containers. */
  readonly usesImages: boolean;
  /** Without `none`. */
  readonly nemeses: readonly string[];
  readonly hasTimeLimit: boolean;
  /** A workload or recorded traffic can run on the system. */
  readonly hasClient: boolean;
  /** A command is the load of its sweep. */
  readonly hasCommand: boolean;
  /** Its workload has actions, so it describes a service. */
  readonly hasActions: boolean;
  /** Its workload has `once`, `invariants` or `checks`. */
  readonly hasChecks: boolean;
  readonly hasTraffic: boolean;
  /** It has traffic, and no actions but the example of the draft. */
  readonly hasOnlyTraffic: boolean;
  /** Some of its nodes already run. */
  readonly hasAddresses: boolean;
  readonly hasOutside: boolean;
  /** All its roles come from a Compose file, and none has a program in place of its image. */
  readonly isAllImages: boolean;
  /** `--budget-seconds` accepts it. */
  readonly canSearch: boolean;
  /** Why `dsp explore` refuses it, if it does. */
  readonly whyNotExplored: string | undefined;
  readonly images: readonly string[];
}
