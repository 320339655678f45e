/** The public types of `http`. */

/** The options of one request of `http`. */
export interface HttpOptions {
  readonly headers?: Readonly<Record<string, string | number>>;
  /** Counts a 2xx response as a success even if it has GraphQL or JSON-RPC errors. */
  readonly allowErrors?: boolean;
  /** Follows redirects within the service, as a browser does after it has sent a form [false]. */
  readonly follow?: boolean;
}

/** What `http.send` resolves to. */
export interface HttpResponse<Body = Json> {
  readonly status: number;
  /** By lowercase name. Repeated headers are joined with commas. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Body;
}

// oxlint-disable-next-line typescript/no-explicit-any -- the user knows the shape
export type Json = any;

/** A request resolves to the parsed body of a 2xx response, or rejects with an `HttpError`. */
export interface Http {
  get<Body = Json>(path: string, options?: HttpOptions): Promise<Body>;
  delete<Body = Json>(path: string, options?: HttpOptions): Promise<Body>;
  post<Body = Json>(path: string, body?: unknown, options?: HttpOptions): Promise<Body>;
  put<Body = Json>(path: string, body?: unknown, options?: HttpOptions): Promise<Body>;
  patch<Body = Json>(path: string, body?: unknown, options?: HttpOptions): Promise<Body>;
  /** Resolves to the whole response, also for a 3xx. */
  send<Body = Json>(
    method: string,
    path: string,
    options?: HttpOptions & { readonly body?: unknown },
  ): Promise<HttpResponse<Body>>;
  /** Resolves to `data`, and rejects if the response has `errors`. */
  graphql<Data = Json>(
    path: string,
    query: string,
    variables?: object,
    options?: HttpOptions,
  ): Promise<Data>;
  /** Sent with every later request of this client. */
  headers: { authorization?: string | undefined; [name: string]: string | undefined };
  /** The cookies that the service has set for this client. */
  readonly cookies: { get(name: string): string | undefined; clear(): void };
}
