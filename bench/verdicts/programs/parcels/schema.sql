CREATE TABLE parcels (id BINARY(16) PRIMARY KEY, ref INT NOT NULL);
CREATE TABLE labels (parcel_id BINARY(16) NOT NULL, FOREIGN KEY (parcel_id) REFERENCES parcels (id));

-- Only its name says what delivery_id refers to.
CREATE TABLE deliveries (id INT PRIMARY KEY AUTO_INCREMENT, ref INT NOT NULL) AUTO_INCREMENT = 700000;
CREATE TABLE stops (delivery_id INT NOT NULL);
