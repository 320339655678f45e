/** A role without data, which gives the sweep a second set of steps. */
import { serve } from '../shared/serve.ts';

serve((_request, reply) => reply(200, null));
