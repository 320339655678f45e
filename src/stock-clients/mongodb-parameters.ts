/** Reads parameters from the logs of MongoDB servers, which needs neither a client nor a login. */
import type { System } from '../core/seams/system.ts';
import { combinedCheck } from './check-setting.ts';
import { checkReported, loggedValue } from './reported-setting.ts';

export const passesMongodbParameter = (pass: string): boolean => /^--setParameter[ =]/.test(pass);

/** A server with an unknown parameter does not start. An old one does not log this line. */
export const checkMongodbParameter: NonNullable<System['checkSetting']> = (
  nodes,
  setting,
  logOf,
) => {
  const report = new RegExp(
    String.raw`"Applied --setParameter options".*"${RegExp.escape(setting.name)}":\{[^{}]*"value":"?([^"{}]*)"?\}`,
  );
  const checks = Object.keys(nodes).map((node) =>
    checkReported(node, setting, loggedValue(logOf(node), report)),
  );
  return Promise.resolve(combinedCheck(checks));
};
