/**
 * Declines a client's offer to switch to HTTP/2 or TLS. The JDK's client adds `Upgrade: h2c` to
 * ordinary requests, and continues with HTTP/1.1 if the server ignores it (RFC 9110, section 7.8).
 */
const { IncomingMessage } = process.getBuiltinModule('node:http');

const isUpgrade = Symbol('isUpgrade');

/**
 * Node's server reads `upgrade` to choose between its events `upgrade` and `request`. Its option
 * `shouldUpgradeCallback` would need Node.js 24.9.
 */
export class RequestWithoutOffers extends IncomingMessage {
  // The base constructor already assigns `upgrade`, before a private field would exist.
  declare [isUpgrade]: boolean;

  get upgrade(): boolean {
    return this[isUpgrade] && !/^(?:h2c?|HTTP|TLS)\b/i.test(this.headers.upgrade ?? '');
  }

  set upgrade(value: boolean) {
    this[isUpgrade] = value;
  }
}
