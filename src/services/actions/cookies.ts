/** The cookie jar and the web session of one client of a service. */
import { createRequire } from 'node:module';
import type * as ToughCookie from 'tough-cookie';
import { copyOf } from './copy.ts';

/** Loads the library synchronously, so that no virtual time passes in a simulated run. */
const library = (): typeof ToughCookie =>
  createRequire(import.meta.url)('tough-cookie') as typeof ToughCookie;

/**
 * All cookies are stored for this origin, whatever their domain and `Secure` flag. A service may be
 * configured for its public domain, behind a proxy that terminates TLS.
 */
const origin = 'https://localhost';

/** Receives the `Set-Cookie` lines and the `Date` header of a response. */
export type OnCookies = (lines?: readonly string[], date?: string) => void;

export class Cookies {
  #jar: ToughCookie.CookieJar | undefined;

  get(name: string): string | undefined {
    return this.#jar?.getCookiesSync(origin, { allPaths: true }).find(({ key }) => key === name)
      ?.value;
  }

  clear(): void {
    this.#jar = undefined;
  }

  copyFrom(other: Cookies): void {
    this.#jar = other.#jar?.cloneSync();
  }

  headerFor(path: string): string {
    return this.#jar?.getCookieStringSync(origin + path) ?? '';
  }

  /**
   * A cookie lasts until the service deletes it. The service's clock may be virtual or skewed, so
   * `Expires` is compared only with the `date` of the response.
   */
  store(path: string, lines: readonly string[] = [], date = '2000-01-01'): void {
    for (const line of lines) {
      const { Cookie, CookieJar } = library();
      const cookie = Cookie.parse(line);
      if (cookie === undefined) continue;
      // The jar compares expiry with the local clock, so store either "long ago" or "never".
      const expires = cookie.TTL(Date.parse(date)) <= 0 ? new Date(1) : 'Infinity';
      Object.assign(cookie, { expires, maxAge: null, domain: null });
      (this.#jar ??= new CookieJar()).setCookieSync(cookie, origin + path, { ignoreError: true });
    }
  }
}

/** What a client keeps between requests, also when its connection is replaced. */
export class WebSession {
  readonly cookies = new Cookies();
  headers: Record<string, string | undefined> = {};
  /** What `login` returned. */
  user: unknown;
  /** Set by a 401 response, so that the client logs in again. */
  isExpired = false;

  /**
   * Copies the cookies, headers and user, for example to restore a checkpoint. It leaves
   * `isExpired` as it is, because a token stays expired when the databases are rolled back.
   */
  copyFrom(other: WebSession): this {
    this.cookies.copyFrom(other.cookies);
    this.headers = { ...other.headers };
    this.user = copyOf(other.user);
    return this;
  }
}
