/** Refusals of the HTTP API, with the real server's statuses and, mostly, its messages. */

export class ApiError extends Error {
  readonly status: number;

  constructor(message: string, status: number) {
    super(message);
    this.status = status;
  }
}

export const badRequestBody = (why: string): ApiError =>
  new ApiError(`bad request body: ${why}`, 400);
/** `field` is its name, prefixed with the proxy if there are several. */
export const missingField = (field: string): ApiError =>
  new ApiError(`missing required field: ${field}`, 400);
/** An error of the network, for example a missing port or one that is in use. */
export const networkError = (message: string): ApiError => new ApiError(message, 500);
