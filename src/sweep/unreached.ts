/** The situation did not arise. `isFinal` says that another attempt would not change that. */
export class Unreached extends Error {
  readonly isFinal: boolean;

  constructor(why: string, { isFinal = false } = {}) {
    super(why);
    this.isFinal = isFinal;
  }
}
