/** Recognizes the lines that runtimes and servers print after the message of a crash. */

/** Returns a test that must be given all lines of one log, in order. */
export function stackTraceFilter(): (line: string) => boolean {
  let isInDump = false;
  return (line) => {
    // Redis follows a crash with hundreds of lines about its state.
    if (line === '------ STACK TRACE ------') isInDump = true;
    else if (isInDump && /BUG REPORT END|^\d+:C .* is starting/.test(line)) isInDump = false;
    return isInDump || frames.some((frame) => frame.test(line));
  };
}

const frames: readonly RegExp[] = [
  // Node.js, Java, Rust and Python.
  /^\s+(at |\d+: |File ")/,
  // Go has two lines for each frame: the call with its arguments in hex, and the file.
  /^[\w./*()[\]-]+\((0x|\{|\.\.\.|\))[^"]*$|^created by |^\t\S+\.(go|s):\d/,
];
