/** Detects that dsp is the child of its launcher, which runs on an old Node (`bin/relaunch.js`). */

/** If so, the launcher passes its signals on, and dsp must end when the launcher does. */
export const isRelaunched = process.env['DSP_LAUNCHER_PID'] === String(process.ppid);
