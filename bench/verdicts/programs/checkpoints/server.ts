/**
 * A store of registers on one node. Each start compacts the newest journal into a new one.
 *
 * With its bug, journals are numbered by the wall clock. That survives any crash and any jump of
 * the clock. It takes a start while the clock is wrong, and more crashes, to pick an old journal.
 */
import { readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { openJournal } from '../shared/journal.ts';
import { serveRegisters, type Write } from '../shared/registers.ts';

const folder = process.env['DATA']!;
const newest = Math.max(0, ...readdirSync(folder).map(Number).filter(Number.isInteger));
const records = [...new Map(openJournal<Write[]>(String(newest)).records.flat())];
const name = String(process.env['BUG'] === 'dated-checkpoints' ? Date.now() : newest + 1);

rmSync(join(folder, 'next'), { force: true });
openJournal<Write[]>('next').append(records);
renameSync(join(folder, 'next'), join(folder, name));
console.log(`compacted journal ${newest} into ${name}`);

const journal = openJournal<Write[]>(name);
serveRegisters({ records, append: (write) => journal.append([write]) });
