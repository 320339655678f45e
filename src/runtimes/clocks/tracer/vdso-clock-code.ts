/** Machine code of `vdso-clock.c`, written by `scripts/build-clock-code.ts`. */
export const vdsoClockCode = {
  bytes: Buffer.from(
    'uDdHBgCJ/0FVSMHgJEFUSIn6VUgJx7jkAAAAU0iJ8w8FSInFSIXAD4XpAAAAg/oLD4fgAAAAuCEJAAAPo9APg9IA' +
      'AABMjQ21DwAASI10JOhIvwEAAABwc2QARYphQEyLQwhNieJBg+IBTInQSMHgBUmDfAEIAHUKSYtMARhIhcl0Mbjk' +
      'AAAADwVIaUwk6ADKmjtMidJIA0wk8EjB4gVMAcpIKwpIichI92oISA+s0CBJAcBMidJIweIFTo0cCkmDexgAdA1I' +
      'ichImUn3exioAXUJScHiBU8DRBEQRTphQA+Fdf///0yJwLkAypo7SJlI9/lIadAANmXESI1w/0wBwkiNigDKmjtI' +
      'D0nwSA9JykgBM0iJSwhbSInoXUFcQV3DVUiJ9VNRSIX/dB9IiftIif4x/+jI/v//i0MIuegDAAAx0vfxicBIiUMI' +
      'McBIhe10DLhgAAAAMf9Iie4PBVpbXcNTSIn7Mf9Ig+wQSInm6I3+//9IiwQkSIXbdANIiQNIg8QQW8M=',
    'base64',
  ),
  /** Where the functions begin, and the settings. */
  entries: { clock_gettime: 0, gettimeofday: 288, time: 353 },
  settings: 4096,
} as const;
