/** The members that only a simulated cluster with real databases has. */
export interface WithDatabases {
  /** The servers on whose versions an exact replay depends, by node: `PostgreSQL 15.14`. */
  readonly servers?: Readonly<Record<string, string>>;
  /** Called when the load begins and ends. Random connection resets happen only under load. */
  onLoad?(isRunning: boolean): void;
}
