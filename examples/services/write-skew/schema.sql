CREATE TABLE bookings (id serial PRIMARY KEY, room int NOT NULL, hours int4range NOT NULL);
CREATE INDEX ON bookings (room);
