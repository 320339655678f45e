/** The HTTP requests and responses of recorded traffic, as the recorder and HAR files give them. */

/** The name is in lower case. A name may occur several times. */
export type HeaderPair = readonly [name: string, value: string];

export interface TrafficRequest {
  /** In upper case. */
  readonly method: string;
  /** The path and the query. It never has a host, so it can only go where dsp sends it. */
  readonly target: string;
  /** Includes `host`. Headers of the connection, of compression and of caching are left out. */
  readonly headers: readonly HeaderPair[];
  readonly body: Buffer;
}

export interface TrafficResponse {
  readonly status: number;
  readonly headers: readonly HeaderPair[];
  /** Decompressed. Empty if it was not recorded. */
  readonly body: Buffer;
}

export interface TrafficEntry {
  readonly request: TrafficRequest;
  readonly response: TrafficResponse;
  /** The file omits the request's body, or a part of it, as Chromium does for uploads. */
  readonly lacksBody?: true;
}

/** Why a request got no response. */
export type NoResponse = 'timeout' | 'broken';

export const headerOf = (
  { headers }: Pick<TrafficRequest, 'headers'>,
  name: string,
): string | undefined => headers.find(([each]) => each === name)?.[1];
