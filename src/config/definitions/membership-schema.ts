/** Validates the `membership` of a system or a role. */
import { z } from 'zod';
import { func, is } from './check-definition.ts';

export const membershipSchema = z.strictObject(
  {
    list: func('a function that returns the names of the members'),
    remove: func('a function'),
    add: func('a function'),
    disk: is("'kept' or 'empty'", (value) => value === 'kept' || value === 'empty').optional(),
  },
  { error: 'an object with the functions list, remove and add' },
);
