/** Machine code of `vdso-clock.c`, written by `scripts/build-clock-code.ts`. */
export const vdsoClockCode = {
  bytes: Buffer.from(
    'uDdHBgCJ/0jB4CRIifpICce45AAAAA8FSIXAD4UXAQAAg/oLD4cOAQAAuCEJAACJ0dP4qAEPhPsAAABIvwEAAABw' +
      'c2QAQVVJifJBveQAAABBVFVIjS2mDwAAU0iNdCToRIol2Q8AAE2LQghNieFBg+EBTInISMHgBUgB6EiLUAhIhdJ1' +
      'CUyLWBhNhdt0NUyJ6A8FTGlcJOgAypo7TInKTANcJPBIweIFSAHqSIsCSSnDSItCCEn360iJwUgPrNEgSQHITInI' +
      'SMHgBUgB6EiLUBhIhdJ0EEiLSBhMidhImUj3+agBdQ5JweEFSQHpSYtBEEkBwIoFRg8AAEE4xA+FXf///0yJwLkA' +
      'ypo7SJlI9/lIadAANmXETAHCeQpIgcIAypo7SP/ISQECMcBJiVIIW11BXEFdwzHAw1VIifVTUUiF/3QfSIn7SIn+' +
      'Mf/or/7//4tDCLnoAwAAMdL38YnASIlDCDHASIXtdAy4YAAAADH/SInuDwVaW13DU0iJ+zH/SIPsEEiJ5uh0/v//' +
      'SIXbSIsEJHQDSIkDSIPEEFvD',
    'base64',
  ),
  /** Where the functions begin, and the settings. */
  entries: { clock_gettime: 0, gettimeofday: 313, time: 378 },
  settings: 4096,
} as const;
