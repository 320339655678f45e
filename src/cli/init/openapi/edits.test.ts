import { expect, test } from 'vitest';
import { projectFolder } from '../../../compose/project/folder.fixture.ts';
import { actionRows } from '../service-rows.ts';
import { surveyProject } from '../survey.ts';
import { performed } from './written.fixture.ts';

const text = { type: 'string' };
const json = (schema: object) => ({ content: { 'application/json': { schema } } });
const post = { responses: { 201: json({ properties: { id: {} } }) } };

const described = (paths: object) =>
  surveyProject(projectFolder({ 'openapi.json': JSON.stringify({ openapi: '3.1.0', paths }) }), []);

async function bodiesFor(schema: object, path = '/notes/{id}'): Promise<unknown[]> {
  const paths = { '/notes': { post }, [path]: { put: { requestBody: json(schema) } } };
  const { sent } = await performed(described(paths), { id: 42 });
  const updates = sent.filter(([method]) => method === 'put');
  expect(new Set(updates.map(([, target]) => target))).toEqual(new Set(['/notes/42']));
  return updates.map(([, , body]) => body);
}

test('an update becomes three edits of one prepared object, free text first', async () => {
  const properties = {
    email: text,
    ownerId: text,
    summary: { readOnly: true },
    done: { type: 'boolean' },
    rank: { type: 'integer' },
    title: text,
    description: text,
  };
  expect(await bodiesFor({ properties })).toEqual([
    { description: '17' },
    { title: '17' },
    { rank: 17 },
  ]);
});

test('a flag or a choice gets a value that a new object does not have', async () => {
  const properties = {
    open: { type: 'boolean', default: true },
    size: { enum: ['small', 'large'], default: 'large' },
  };
  expect(await bodiesFor({ properties })).toEqual([{ open: false }, { size: 'small' }]);
});

test('an envelope is kept, and a title that is in the path is not edited', async () => {
  const note = { properties: { title: text, body: text, summary: text } };
  expect(await bodiesFor({ required: ['note'], properties: { note } }, '/notes/{slug}')).toEqual([
    { note: { body: '17' } },
    { note: { summary: '17' } },
  ]);
});

test.each([
  { required: ['title'], properties: { title: text, body: text, summary: text } },
  { properties: { title: text, password: text } },
])('%j allows no two edits, so it stays one action', async (schema) => {
  expect(await bodiesFor(schema)).toHaveLength(1);
});

test('in a large API, edits of objects that can be prepared come before other writes', () => {
  const requestBody = json({ properties: { title: text, body: text, summary: text } });
  const patch = { requestBody };
  const others = Array.from(
    { length: 20 },
    (_, n) => [`/r${n}/{id}`, { post, patch, get: {} }] as const,
  );
  const paths = { ...Object.fromEntries(others), '/notes': { post }, '/notes/{id}': { patch } };
  const surveyed = described(paths);
  const names = surveyed.api!.actions.map(({ name }) => name);
  expect(names).toHaveLength(12);
  expect(names.slice(-3)).toEqual([
    'patchNotesByIdBody',
    'patchNotesByIdSummary',
    'patchNotesByIdTitle',
  ]);
  expect(actionRows(surveyed)[0]![1]).toBe('8 of 62 operations');
});
