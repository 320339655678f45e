/** Machine code of `vdso-clock.c`, written by `scripts/build-vdso-clock.ts`. */
export const vdsoClockCode = {
  bytes: Buffer.from(
    'SGP/uOQAAAAPBUiFwA+FEgEAAIP/Cw+HCQEAALghCQAAifnT+KgBD4T2AAAAQVVJifJBveQAAAC/AQAAAEFUVUiN' +
      'LVkBAABTSI10JOhEiiWMAQAATYtCCE2J4UGD4QFMichIweAFSAHoSItQCEiF0nUJTItYGE2F23Q1TInoDwVMaVwk' +
      '6ADKmjtMicpMA1wk8EjB4gVIAepIiwJJKcNIi0IISffrSInBSA+s0SBJAchMichIweAFSAHoSItQGEiF0nQQSItI' +
      'GEyJ2EiZSPf5qAF1DknB4QVJAelJi0EQSQHAigX5AAAAQTjED4Vd////TInAuQDKmjtImUj3+Uhp0AA2ZcRMAcJ5' +
      'CkiBwgDKmjtI/8hJAQIxwEmJUghbXUFcQV3DMcDDVUiJ9VNRSIX/dB9IiftIif4x/+jC/v//i0MIuegDAAAx0vfx' +
      'icBIiUMIMcBIhe10DLhgAAAAMf9Iie4PBVpbXcNTSIn7Mf9Ig+wQSInm6If+//9IhdtIiwQkdANIiQNIg8QQW8MP' +
      'H0QAAGYuDx+EAAAAAABmDx9EAAABAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA' +
      'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=',
    'base64',
  ),
  /** Where other functions than `clock_gettime` begin, and the settings. */
  gettimeofday: 294,
  time: 359,
  settings: 416,
} as const;
