CREATE TABLE wallets (id int PRIMARY KEY, balance int NOT NULL DEFAULT 0);
CREATE TABLE entries (id uuid PRIMARY KEY, wallet int NOT NULL REFERENCES wallets, amount int NOT NULL);

INSERT INTO wallets (id) SELECT generate_series(1, 5);
