CREATE TABLE wallets (id integer PRIMARY KEY, balance integer NOT NULL DEFAULT 0);
CREATE TABLE entries (id serial PRIMARY KEY, wallet_id integer NOT NULL REFERENCES wallets, amount integer NOT NULL);
CREATE INDEX ON entries (wallet_id);
INSERT INTO wallets (id) SELECT generate_series(1, 5);
CREATE FUNCTION deposit(wallet integer, amount integer) RETURNS wallets LANGUAGE sql AS $$
  INSERT INTO entries (wallet_id, amount) VALUES ($1, $2);
  UPDATE wallets SET balance = balance + $2 WHERE id = $1 RETURNING *;
$$;
