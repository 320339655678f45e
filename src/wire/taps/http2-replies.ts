/**
 * Tells the replies of an HTTP/2 server from the frames that manage its connection. A gRPC server
 * in Go sends a PING as soon as a request arrives, before it handles the request. Cutting the
 * connection there could cancel the request, and would lose no reply.
 */
const preface = Buffer.from('PRI * HTTP/2.0\r\n');
/** A frame begins with three bytes for its length and one for its type (RFC 9113, section 4.1). */
const frameHeaderBytes = 9;
const frameTypes = { data: 0, headers: 1 };

export class Http2Replies {
  /** Undefined until the client has sent data. The server may send its settings before that. */
  #isHttp2: boolean | undefined;
  readonly #header = Buffer.alloc(frameHeaderBytes);
  #headerBytesRead = 0;
  #payloadBytesLeft = 0;

  fromClient(bytes: Uint8Array): void {
    this.#isHttp2 ??= preface.equals(bytes.subarray(0, preface.length));
  }

  /** Returns false if the protocol is HTTP/2, and no frame of a reply begins in these bytes. */
  fromServer(bytes: Uint8Array): boolean {
    if (this.#isHttp2 === false) return true;
    let hasReply = false;
    let offset = this.#payloadBytesLeft;
    while (offset < bytes.length) {
      this.#header[this.#headerBytesRead++] = bytes[offset++]!;
      if (this.#headerBytesRead < frameHeaderBytes) continue;
      const type = this.#header[3];
      hasReply ||= type === frameTypes.data || type === frameTypes.headers;
      offset += this.#header.readUIntBE(0, 3);
      this.#headerBytesRead = 0;
    }
    this.#payloadBytesLeft = offset - bytes.length;
    return hasReply || this.#isHttp2 === undefined;
  }
}
