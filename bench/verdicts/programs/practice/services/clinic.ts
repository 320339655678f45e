// A clinic that books each patient into a doctor's earliest free slot.
//
// Why it is correct: an advisory lock per doctor covers finding a slot and taking it. Cancelling is
// a soft delete that only frees a slot, so it needs no lock. The response confirms the booking; the
// mail is a courtesy that may be lost, and confirmation_sent_at may miss a mail that went out.
//
// The bug: it locks the doctor's existing appointments instead, in the statement that reads them.
// That statement does not see a concurrent insert, so two patients get the same slot.

import { sendMail } from '../shared/clients.ts';
import { db, type Queryable, transaction } from '../shared/db.ts';
import { bestEffort } from '../shared/failures.ts';
import { HttpError, Reply } from '../shared/http.ts';
import { BUG, type Service } from '../shared/service.ts';

interface Appointment {
  readonly id: number;
  readonly patient_id: number;
  readonly slot: number;
}

export const clinic: Service = {
  uses: ['mail'],

  schema: `
    CREATE TABLE appointments (
      id serial PRIMARY KEY,
      doctor_id text NOT NULL,
      patient_id integer NOT NULL,
      slot integer NOT NULL,
      confirmation_sent_at timestamptz,
      cancelled_at timestamptz
    );
    CREATE INDEX ON appointments (doctor_id)`,

  routes: {
    'POST /doctors/:doctor/appointments': async ({ param, body }) => {
      const appointment = await transaction(async (tx) => {
        const slot = await lockFreeSlot(tx, param('doctor'));
        return tx.one<Appointment>(
          `INSERT INTO appointments (doctor_id, patient_id, slot) VALUES ($1, $2, $3)
           RETURNING id, patient_id, slot`,
          [param('doctor'), body.patientId, slot],
        );
      });
      void bestEffort('confirmation mail', () => sendConfirmation(appointment));
      return new Reply(201, appointment);
    },

    'DELETE /appointments/:id': async ({ param }) => {
      const [cancelled] = await db.query(
        `UPDATE appointments SET cancelled_at = coalesce(cancelled_at, now())
         WHERE id = $1 RETURNING id`,
        [param('id')],
      );
      if (!cancelled) throw new HttpError(404, 'no such appointment');
      return cancelled;
    },
  },

  actions: {
    book: ({ http, key, id }) => http.post(`/doctors/${key}/appointments`, { patientId: id }),
    bookAndCancel: async ({ http, key, id }) => {
      const appointment = await http.post(`/doctors/${key}/appointments`, { patientId: id });
      return http.delete(`/appointments/${appointment.id}`);
    },
  },
};

async function lockFreeSlot(tx: Queryable, doctorId: string): Promise<number> {
  if (!BUG) await tx.query('SELECT pg_advisory_xact_lock(hashtext($1))', [doctorId]);
  const booked = await tx.query<{ slot: number }>(
    `SELECT slot FROM appointments WHERE doctor_id = $1 AND cancelled_at IS NULL
     ORDER BY id ${BUG ? 'FOR UPDATE' : ''}`,
    [doctorId],
  );
  const taken = new Set(booked.map((appointment) => appointment.slot));
  let slot = 1;
  while (taken.has(slot)) slot++;
  return slot;
}

async function sendConfirmation({ id, patient_id, slot }: Appointment): Promise<void> {
  await sendMail(`patient-${patient_id}@example.com`, 'Your appointment', `You have slot ${slot}.`);
  await db.query('UPDATE appointments SET confirmation_sent_at = now() WHERE id = $1', [id]);
}
