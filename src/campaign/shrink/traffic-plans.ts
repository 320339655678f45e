/** Makes plans that hold the recorded requests of one subject, and so need no recording. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { usageError } from '../../core/errors.ts';
import { trafficOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import { withOnlySubject } from '../../services/explore/run/command.ts';
import { readJson } from '../../store/read-json.ts';
import { runFiles } from '../../store/run-folder.ts';
import { requestsFileSchema } from '../../store/traffic-schema.ts';
import { withoutVariants } from '../../services/traffic/endpoints.ts';
import { scriptsOf } from '../../services/traffic/script.ts';

/** The smallest is first, and may lack a request that the subject needs. There is at least one. */
export function scriptedPlansOf(folder: string, plan: Plan, subject = ''): Plan[] {
  const path = join(folder, runFiles.requests);
  const scripts = existsSync(path) ? scriptsOf(readJson(path, requestsFileSchema), subject) : [];
  if (scripts.length === 0)
    throw usageError(
      `${folder} does not have the requests of its finding, so no regression test can be written`,
      `CI jobs do not upload ${runFiles.requests}: run the finding's repeat command, and shrink that run`,
    );
  // Among so few requests, a variant of an endpoint may be its only form.
  const narrowed = withOnlySubject(plan, withoutVariants(subject));
  const { operations: _, ...source } = trafficOf(plan)!;
  const withScript = (script: (typeof scripts)[number]): Plan => ({
    ...narrowed,
    explore: { ...narrowed.explore!, traffic: { ...source, script } },
  });
  return scripts.map(withScript);
}
