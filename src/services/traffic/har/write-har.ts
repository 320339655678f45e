/** Writes a HAR 1.2 file entry by entry, so that a recording may be larger than memory. */
import { isUtf8 } from 'node:buffer';
import { type FileHandle, open } from 'node:fs/promises';
import { type HeaderPair, headerOf, type TrafficEntry } from '../messages.ts';

/** A recording has passwords and tokens. */
const ownerOnly = 0o600;

export class HarWriter {
  readonly #file: FileHandle;
  readonly #origin: string;
  /** The latest write. After a failure it stays rejected, so the file never looks complete. */
  #written: Promise<void> = Promise.resolve();
  #closed: Promise<void> | undefined;
  #separator = '';

  private constructor(file: FileHandle, origin: string) {
    this.#file = file;
    this.#origin = origin;
  }

  /** Replaces the file. It is valid JSON only after `close`. */
  static async create(path: string, origin: string): Promise<HarWriter> {
    const file = await open(path, 'w', ownerOnly);
    try {
      // The mode of `open` applies only to a new file.
      await file.chmod(ownerOnly);
      await file.writeFile(
        '{"log":{"version":"1.2","creator":{"name":"dsp","version":"1"},"entries":[',
      );
    } catch (error) {
      await file.close();
      throw error;
    }
    return new HarWriter(file, new URL(origin).origin);
  }

  add(entry: TrafficEntry): Promise<void> {
    const line = `${this.#separator}\n${JSON.stringify(harEntryOf(entry, this.#origin))}`;
    this.#separator = ',';
    return this.#append(line);
  }

  /** May be called more than once. */
  close(): Promise<void> {
    this.#closed ??= this.#finish();
    return this.#closed;
  }

  async #finish(): Promise<void> {
    await using file = this.#file;
    await this.#append('\n]}}\n');
    await file.sync();
  }

  #append(text: string): Promise<void> {
    this.#written = this.#written.then(() => this.#file.writeFile(text));
    return this.#written;
  }
}

function harEntryOf({ request, response, lacksBody }: TrafficEntry, origin: string): object {
  const { method, target, body } = request;
  const length: HeaderPair[] = body.length > 0 ? [['content-length', `${body.length}`]] : [];
  const postData = {
    mimeType: headerOf(request, 'content-type') ?? '',
    // HAR has no encoding for a request's body, and the names of additions start with `_`.
    ...(isUtf8(body) && headerOf(request, 'content-encoding') === undefined
      ? { text: body.toString() }
      : { text: body.toString('base64'), _encoding: 'base64' }),
    ...(lacksBody && { _incomplete: true }),
  };
  const common = { httpVersion: 'HTTP/1.1', cookies: [], headersSize: -1 };
  return {
    // Readers sort by this, so it must not follow a wall clock that is set back.
    startedDateTime: new Date(performance.timeOrigin + performance.now()).toISOString(),
    time: 0,
    request: {
      method,
      url: origin + target,
      ...common,
      headers: named([...request.headers, ...length]),
      queryString: named([...new URLSearchParams(/\?.*/s.exec(target)?.[0])]),
      bodySize: body.length,
      ...((body.length > 0 || lacksBody) && { postData }),
    },
    response: {
      status: response.status,
      statusText: '',
      ...common,
      headers: named(response.headers),
      content: {
        size: response.body.length,
        mimeType: headerOf(response, 'content-type') ?? 'x-unknown',
        ...(isUtf8(response.body)
          ? { text: response.body.toString() }
          : { text: response.body.toString('base64'), encoding: 'base64' }),
      },
      redirectURL: headerOf(response, 'location') ?? '',
      bodySize: response.body.length,
    },
    cache: {},
    timings: { send: 0, wait: 0, receive: 0 },
  };
}

const named = (pairs: readonly HeaderPair[]): object[] =>
  pairs.map(([name, value]) => ({ name, value }));
